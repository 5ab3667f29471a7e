/* How to type a text on the keyboard of a virtual machine: the host receives keys, and the guest turns them into characters. */
const ROWS =
  'Backquote Digit1 Digit2 Digit3 Digit4 Digit5 Digit6 Digit7 Digit8 Digit9 Digit0 Minus Equal KeyQ KeyW KeyE KeyR KeyT KeyY KeyU KeyI KeyO KeyP BracketLeft BracketRight Backslash KeyA KeyS KeyD KeyF KeyG KeyH KeyJ KeyK KeyL Semicolon Quote KeyZ KeyX KeyC KeyV KeyB KeyN KeyM Comma Period Slash IntlBackslash'.split(
    ' ',
  );
/* The characters of these keys: alone, with Shift, and with AltGr. `dead` ones appear only after Space. */
const US = ["`1234567890-=qwertyuiop[]\\asdfghjkl;'zxcvbnm,./", '~!@#$%^&*()_+QWERTYUIOP{}|ASDFGHJKL:"ZXCVBNM<>?'];
const LAYOUTS = {
  us: { keys: US },
  intl: { keys: US, dead: '`~^\'"' },
  uk: {
    keys: ["`1234567890-=qwertyuiop[]#asdfghjkl;'zxcvbnm,./\\", '¬!"£$%^&*()_+QWERTYUIOP{}~ASDFGHJKL:@ZXCVBNM<>?|'],
  },
  de: {
    keys: [
      '^1234567890ß´qwertzuiopü+#asdfghjklöäyxcvbnm,.-<',
      '°!"\u00a7$%&/()=?`QWERTZUIOPÜ*\'ASDFGHJKLÖÄYXCVBNM;:_>',
    ],
    altgr: {
      '{': 'Digit7',
      '[': 'Digit8',
      ']': 'Digit9',
      '}': 'Digit0',
      '\\': 'Minus',
      '@': 'KeyQ',
      '€': 'KeyE',
      '~': 'BracketRight',
      '|': 'IntlBackslash',
    },
    dead: '^´`',
  },
};
const SHIFT = { code: 'ShiftLeft', keysym: 0xffe1 },
  ALT_GR = { code: 'AltRight', keysym: 0xfe03 };
const PLAIN = {
  '\n': { code: 'Enter', keysym: 0xff0d },
  '\t': { code: 'Tab', keysym: 0xff09 },
  ' ': { code: 'Space', keysym: 0x20 },
};

/* Return the keys for one character, each with the key that is held meanwhile, or null if the layout does not have it. */
const keysOf = (character, { keys, altgr = {}, dead = '' }) => {
  if (PLAIN[character]) return [PLAIN[character]];
  const keysym = character.codePointAt(0);
  const held = keys.findIndex((row) => row.includes(character));
  const key =
    held >= 0
      ? { code: ROWS[keys[held].indexOf(character)], keysym, held: held ? SHIFT : null }
      : altgr[character] && { code: altgr[character], keysym, held: ALT_GR };
  if (!key) return null;
  return dead.includes(character) ? [key, PLAIN[' ']] : [key];
};

/* Return the keys for a text, and the characters that the layout does not have. */
export const type = (text, name) => {
  const characters = [...text.replace(/\r\n?/g, '\n')].map((each) => [each, keysOf(each, LAYOUTS[name])]);
  return {
    keys: characters.flatMap(([, keys]) => keys ?? []),
    missing: [...new Set(characters.filter(([, keys]) => !keys).map(([each]) => each))].join(' '),
  };
};
