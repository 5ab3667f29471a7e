"""The script that updates a page in place, with small documents in a real browser."""

import random

import pytest

from tests.support.source_code import ROOT

pytestmark = pytest.mark.browser
SCRIPT = ROOT / "static/clusters/js/live/morph.js"
MORPH = """([before, after]) => {
  document.body.innerHTML = `<main>${before}</main>`;
  const fresh = read(`<main>${after}</main>`);
  const wanted = fresh.innerHTML;
  clusterConsole.morph(document.querySelector('main'), fresh);
  return [document.querySelector('main').innerHTML, wanted];
}"""


@pytest.fixture
def page(chromium):
    context = chromium.new_context()
    page = context.new_page()
    page.set_content("<body></body>")
    page.add_script_tag(path=str(SCRIPT))
    read = "window.read = (html) => new DOMParser().parseFromString(html, 'text/html').body.firstElementChild"
    page.add_script_tag(content=read)
    yield page
    context.close()


def test_any_page_can_be_changed_into_any_other(page):
    """Random trees with ids that stay, go, come and change places."""
    chance = random.Random(2)
    for _ in range(300):
        before, after = tree(chance), tree(chance)
        assert page.evaluate(MORPH, [before, after])[0] == page.evaluate(MORPH, [before, after])[1], (before, after)


def tree(chance, depth=0, names=None):
    names = names if names is not None else chance.sample("abcdefgh", 8)
    parts = []
    for _ in range(chance.randrange(5)):
        tag = chance.choice(["p", "div", "span", "ul"])
        name = f' id="{names.pop()}"' if names and chance.random() < 0.5 else ""
        title = f' title="{chance.randrange(3)}"' if chance.random() < 0.3 else ""
        # A paragraph holds no blocks: the parser would end it.
        inside = tree(chance, depth + 1, names) if depth < 3 and tag == "div" else str(chance.randrange(3))
        parts.append(
            f"<{tag}{name}{title}>{inside}</{tag}>" if chance.random() < 0.8 else f"text {chance.randrange(3)}"
        )
    return "".join(parts)


def test_elements_with_the_same_id_are_kept(page):
    assert page.evaluate("""() => {
      document.body.innerHTML = '<ul><li id="a">1</li><li id="b">2</li><li id="c">3</li></ul>';
      const [, b, c] = document.querySelectorAll('li');
      clusterConsole.morph(document.querySelector('ul'), read('<ul><li id="c">4</li><li id="b">2</li></ul>'));
      return document.getElementById('b') === b && document.getElementById('c') === c && c.textContent === '4';
    }""")


def test_typed_text_its_selection_and_the_focus_stay(page):
    page.evaluate('document.body.innerHTML = \'<form><i>old</i><p id="x"></p><input id="name" value=""></form>\'')
    page.fill("#name", "web01")
    page.evaluate("document.getElementById('name').setSelectionRange(1, 3)")
    fresh = '<form><b>new</b><input id="name" value="other"><p id="x"></p></form>'
    page.evaluate("(fresh) => void clusterConsole.morph(document.forms[0], read(fresh))", fresh)
    found = page.evaluate(
        "(({ id, value, selectionStart, selectionEnd }) => [id, value, selectionStart, selectionEnd])"
        "(document.activeElement)"
    )
    assert found == ["name", "web01", 1, 3]


def test_unchanged_fields_get_the_new_values(page):
    form = '<form><input name="a" value="1"><input type="checkbox" name="b"><textarea name="c">{}</textarea></form>'
    found = page.evaluate(
        """([before, after]) => {
          document.body.innerHTML = before;
          const form = document.forms[0];
          form.a.value = '2';
          form.b.checked = true;
          clusterConsole.morph(form, read(after));
          return [form.a.value, form.b.checked, form.c.value];
        }""",
        [form.format("x"), form.format("y")],
    )
    assert found == ["1", False, "y"]


def test_state_of_the_browser_is_kept(page):
    page.evaluate("""() => {
      document.body.innerHTML = '<div><details open><p>a</p></details><dialog id="own">mine</dialog></div>';
      clusterConsole.morph(
        document.querySelector('div'),
        read('<div><details><p>b</p></details><dialog id="own"></dialog></div>'),
        { keepsAttribute: (name) => name === 'open', keepsElement: (old) => old.id === 'own' },
      );
    }""")
    assert page.inner_html("div") == '<details open=""><p>b</p></details><dialog id="own">mine</dialog>'
