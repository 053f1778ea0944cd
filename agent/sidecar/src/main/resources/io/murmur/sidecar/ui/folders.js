// Shows sorted keys as folders, for both the entries and the ledger. A folder is a prefix that ends with a slash.
import {href} from './address.js';
import {fetchJson, withQuery} from './agent.js';
import {plural} from './format.js';
import {Loaded, Pager, Search, Table} from './parts.js';
import {html, useLoad} from './view.js';

const PAGE = 100;
const REQUESTS_MAX = 10;

/**
 * Lists the keys and folders directly below a prefix. It skips the rest of a folder that fills a response, so a large
 * folder costs one request.
 *
 * @param store its path, the field that has the keys, and a function that returns the cursor behind a folder
 */
async function list(store, prefix, after, signal) {
  const rows = [];
  let cursor = after;
  for (let requests = 0; requests < REQUESTS_MAX && rows.length < PAGE; requests++) {
    const page = await fetchJson(withQuery(store.path, {prefix, limit: PAGE, after: cursor}), {signal});
    for (const item of page[store.field]) {
      const folder = item.writers ? '' : item.key?.slice(0, item.key.indexOf('/', prefix.length) + 1);
      if (folder && rows.at(-1)?.folder === folder) {
        rows.at(-1).count++;
      } else {
        rows.push(folder ? {folder, count: 1, skipped: false} : {item});
      }
    }
    if (page.next === undefined) {
      return {rows};
    }
    const last = rows.at(-1);
    cursor = last.folder && !last.skipped ? store.behind(last.folder) : page.next;
    last.skipped = true;
  }
  return {rows, next: cursor};
}

export function useFolder(store, folder, query) {
  const prefix = folder + (query.q ?? '');
  return useLoad(JSON.stringify([prefix, query.after]), signal => list(store, prefix, query.after, signal));
}

/** Returns the title of a key or folder, and its breadcrumbs from the root, which is a [label, view]. */
export function headingOf([label, view], key) {
  const parts = key.match(/[^/]*\/|[^/]+/g) ?? [];
  const folders = parts.slice(0, -1).map((part, i) => [part.slice(0, -1) || '/', href(view, parts.slice(0, i + 1).join(''))]);
  return {title: parts.at(-1) ?? label, trail: parts.length === 0 ? [] : [[label, href(view)], ...folders]};
}

/**
 * @param listing from useFolder
 * @param link returns the link to a key
 * @param columns those after the key's; the first also shows the size of a folder
 */
export function Folder({view, folder, query, listing, link, columns}) {
  const size = ({count, skipped}) => html`<span class="faint">${skipped && 'at least '}${plural(count, 'key')}</span>`;
  return html`
    <${Search} label="Find by the start of the key" query=${query}/>
    <${Loaded} from=${listing}>${({rows, next}) => html`
      <${Table} rows=${[...rows.filter(row => row.folder), ...rows.filter(row => row.item)]}
          rowKey=${row => row.folder ?? JSON.stringify([row.item.key ?? row.item.keyBase64])}
          empty=${query.q ? 'No key starts with this text.' : 'There are no keys here.'} columns=${{
        Key: row => row.item ? link(row.item) : html`<a class="folder" href=${href(view, row.folder)}>${row.folder.slice(folder.length)}</a>`,
        ...Object.fromEntries(Object.entries(columns).map(([name, cell], i) => [name, row => row.item ? cell(row.item) : i === 0 && size(row)])),
      }}/>
      <${Pager} query=${query} next=${next}/>`}<//>`;
}
