// Formats numbers, times and texts.
const formats = [];

export function number(value, digits = 0) {
  return (formats[digits] ??= new Intl.NumberFormat('en-US', {maximumFractionDigits: digits})).format(value);
}

export function plural(count, word) {
  return number(count) + ' ' + word + (count === 1 ? '' : 's');
}

export function percent(share) {
  return number(100 * share) + '\u00a0%';
}

export function span(millis) {
  return millis < 1_000 ? number(millis) + ' ms'
    : millis < 60_000 ? number(millis / 1_000, 1) + ' s'
      : millis < 3_600_000 ? number(millis / 60_000) + ' min'
        : millis < 172_800_000 ? number(millis / 3_600_000) + ' h' : number(millis / 86_400_000) + ' days';
}

export function size(bytes) {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return number(bytes / 1_024 ** power, 1) + ' ' + ['B', 'KiB', 'MiB', 'GiB'][power];
}

export function time(millis) {
  return new Date(millis).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'medium'});
}

export function shorten(text, length) {
  return text.length > length ? text.slice(0, length - 1) + '…' : text;
}

/** Abbreviates the id of an agent, group or question. */
export function shortId(id) {
  return id.slice(0, 8);
}

/** Returns a text field, or its Base64 form if the bytes are not text. */
export function textOf(document, field) {
  return document[field] ?? 'base64:' + document[field + 'Base64'];
}
