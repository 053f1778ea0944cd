// The address of a view is the fragment of the URL, such as #/keys/shop/?q=ban, so the agent serves one file for all.
import {withQuery} from './agent.js';

/** Returns the address of a view. The subject is any text, such as a key. */
export function href(view, subject = '', parameters = {}) {
  return withQuery('#/' + view + (subject ? '/' + encodeURIComponent(subject).replaceAll('%2F', '/') : ''), parameters);
}

/** Parses the current address. Its view is null if it is malformed. */
export function current() {
  const [, view, subject = '', query] = /^#?\/?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(location.hash);
  try {
    return {view, subject: decodeURIComponent(subject), query: Object.fromEntries(new URLSearchParams(query))};
  } catch {
    return {view: null, subject: '', query: {}};
  }
}

/** Returns the current address with other parameters. */
export function here(parameters) {
  const {view, subject, query} = current();
  return href(view, subject, {...query, ...parameters});
}

/** Changes the address without adding to the history, as while the user types. */
export function replace(address) {
  history.replaceState(null, '', address);
  dispatchEvent(new Event('hashchange')); // at once, so that the next keystroke finds the field up to date
}
