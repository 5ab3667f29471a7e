from clusters.domain.actions import registry
from clusters.presenters.words.actions import ACTIONS, OPERATIONS, QUESTIONS


def test_every_action_has_texts():
    assert registry.ACTIONS.keys() == ACTIONS.keys()


def test_every_question_has_texts():
    questions = {question.name for action in registry.ACTIONS.values() for question in action.questions}
    assert questions <= QUESTIONS.keys()


def test_every_command_has_the_name_of_its_operation():
    assert {command.name for command, _kind in registry.commands()} <= OPERATIONS.keys()
