from clusters.domain.actions import registry
from clusters.presenters.words.actions import ACTIONS, operation_text
from clusters.presenters.words.questions import QUESTIONS


def test_every_action_has_texts():
    assert registry.ACTIONS.keys() == ACTIONS.keys()


def test_every_question_has_texts():
    questions = {question.name for action in registry.ACTIONS.values() for question in action.questions}
    assert questions <= QUESTIONS.keys()


def test_every_command_has_the_name_of_its_operation():
    assert all(operation_text(command.name) for command, _kind in registry.commands())


def test_only_the_first_action_of_a_command_has_the_texts_of_its_operation():
    later = (action for command, _kind in registry.commands() for action in registry.actions_sending(command.name)[1:])
    assert not [action.name for action in later if ACTIONS[action.name].operation]
