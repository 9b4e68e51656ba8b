// Splits the name of a project into the words that identify it.
import { fold, toHalfWidth } from '../../../kernel/folding.ts';

const ABBREVIATIONS = new Map(
  Object.entries({
    bql: 'ban quan ly',
    bv: 'benh vien',
    bvdk: 'benh vien da khoa',
    ccn: 'cum cong nghiep',
    cntt: 'cong nghe thong tin',
    csht: 'co so ha tang',
    csvc: 'co so vat chat',
    da: 'du an',
    dh: 'duong huyen',
    dk: 'da khoa',
    dt: 'duong tinh',
    dtxd: 'dau tu xay dung',
    gd: 'giai doan',
    gpmb: 'giai phong mat bang',
    gt: 'giao thong',
    gtnt: 'giao thong nong thon',
    hdnd: 'hoi dong nhan dan',
    hl: 'huong lo',
    ht: 'he thong',
    htkt: 'ha tang ky thuat',
    kcn: 'khu cong nghiep',
    kdc: 'khu dan cu',
    kdt: 'khu do thi',
    mg: 'mau giao',
    mn: 'mam non',
    nvh: 'nha van hoa',
    ntm: 'nong thon moi',
    pccc: 'phong chay chua chay',
    ql: 'quoc lo',
    tdc: 'tai dinh cu',
    tdtt: 'the duc the thao',
    th: 'tieu hoc',
    thcs: 'trung hoc co so',
    thpt: 'trung hoc pho thong',
    tp: 'thanh pho',
    tt: 'trung tam',
    ttyt: 'trung tam y te',
    tx: 'thi xa',
    tyt: 'tram y te',
    ubnd: 'uy ban nhan dan',
    vh: 'van hoa',
    xd: 'xay dung',
    ki: 'ky',
    li: 'ly',
    mi: 'my',
  }),
);
const ROMAN = new Map(Object.entries({ i: '1', ii: '2', iii: '3', iv: '4' }));

/** Phrases that are one word, or none. */
const PHRASES = new Map(
  Object.entries({
    'du an': '',
    'cong trinh': '',
    'dau tu': '',
    'xay dung': '',
    'xay moi': '',
    'hang muc': '',
    'duong tinh': 'duongtinh',
    'tinh lo': 'duongtinh',
    'duong huyen': 'duonghuyen',
    'giai doan': 'giaidoan',
    'thanh pho': 'huyen',
    'thi xa': 'huyen',
    'thi tran': 'xa',
    'dia ban': 'tai',
  }),
);
/** Often left out: "(trường) THCS", "đường (bộ)", "(bờ) sông", "cầu (số) 8". */
const FILLERS = new Set(['va', 'cac', 'tuyen', 'tren', 'so', 'bo', 'truong']);
const COMMUNE_MARKS = new Set(['xa', 'phuong']);
/** They begin a part that only says where the project is. */
const PLACE_MARKS = new Set([...COMMUNE_MARKS, 'huyen', 'tinh', 'thuoc', 'tai', 'noi']);

export type NameWord = {
  /** Folded. */
  text: string;
  /** As written, in lower case. */
  written: string;
  /** Follows a comma, a bracket or a word such as "huyện". */
  startsPart: boolean;
  /** One of the first two words of a commune's name. */
  isOfCommune: boolean;
};

type Token = { text: string; written: string };

const expand = (written: string): Token[] => {
  const text = fold(written);
  // "đá" and "đa" are words; only "DA" is short for "dự án".
  const long = text === 'da' && written !== 'da' ? undefined : ABBREVIATIONS.get(text);
  if (long) return long.split(' ').map((word) => ({ text: word, written: word }));
  return [{ text: ROMAN.get(written) ?? text.replace(/^0+(?=\d)/, ''), written }];
};

const TOKEN = /\d+\p{L}?(?!\p{L})|\d+|\p{L}+|[,;(]/gu;
const MAX_CACHED = 20_000;
/** Thousands of names consist of a few hundred syllables, and folding is the slow step. */
const expanded = new Map<string, Token[]>();

const tokensOf = (name: string): Token[] => {
  if (expanded.size > MAX_CACHED) expanded.clear();
  const tokens: Token[] = [];
  for (const written of toHalfWidth(name).normalize('NFC').toLowerCase().match(TOKEN) ?? []) {
    const own = expanded.get(written) ?? expand(written);
    expanded.set(written, own);
    tokens.push(...own);
  }
  return tokens;
};

const joinPhrases = (tokens: readonly Token[]): Token[] => {
  const joined: Token[] = [];
  for (const token of tokens) {
    const last = joined.at(-1);
    const phrase = last && PHRASES.get(`${last.text} ${token.text}`);
    const phase = last?.text === 'giaidoan' && /^\d$/.test(token.text) ? `giaidoan${token.text}` : undefined;
    const both = phrase ?? phase;
    if (both === undefined) joined.push(token);
    else joined.splice(-1, 1, { text: both, written: both });
  }
  // A project without a phase in its name can be the first phase, but no later one.
  return joined.filter(({ text }) => text && text !== 'giaidoan1' && !FILLERS.has(text));
};

export const wordsOfName = (name: string): NameWord[] => {
  const words: NameWord[] = [];
  let [startsPart, ofCommune] = [false, 0];
  for (const { text, written } of joinPhrases(tokensOf(name))) {
    if (/^[,;(]$/.test(text) || PLACE_MARKS.has(text)) {
      [startsPart, ofCommune] = [true, COMMUNE_MARKS.has(text) ? 2 : 0];
      continue;
    }
    words.push({ text, written, startsPart, isOfCommune: ofCommune > 0 });
    [startsPart, ofCommune] = [false, ofCommune - 1];
  }
  return words;
};
