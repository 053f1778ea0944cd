// The values that merge concurrent changes: counters, sets, maps, maxima and minima.
import {href} from './address.js';
import {fetchJson, withQuery} from './agent.js';
import {Command} from './command.js';
import {Action, useDevelopment} from './editor.js';
import {partOf} from './entries.js';
import {number, shorten, textOf, time} from './format.js';
import {AgentLink, Card, Facts, Heading, Loaded, Pager, Table, Tabs} from './parts.js';
import {html, useJson, useListener, useLoad, useState} from './view.js';

/** A list takes a request for each of its values. */
const NAMES = 25;
const ITEMS = 100;
const VALUE_LENGTH_MAX = 200;

const VALUE = {Value: ({value}) => number(value)};
const WRITTEN = {'Written by': ({owner}) => html`<${AgentLink} id=${owner}/>`,
  Written: ({writtenMillis}) => html`<span class="whole">${time(writtenMillis)}</span>`};

/**
 * By view, which is also the path in the API. "columns" describe a value, and "items" is the field with the contents of a
 * collection. A change has a command, the label of its button, and the labels of the item and the body that it sends.
 * A body with a field is an integer in JSON.
 */
export const KINDS = {
  counters: {title: 'Counters', word: 'counter', columns: {...VALUE, Additions: ({additions}) => number(additions)},
    change: {verb: 'add', button: 'Add', body: 'Amount', field: 'amount'}},
  sets: {title: 'Sets', word: 'set', items: 'elements', columns: {Elements: ({size}) => number(size)},
    change: {verb: 'add', button: 'Add', item: 'Element'}},
  maps: {title: 'Maps', word: 'map', items: 'fields', columns: {Fields: ({size}) => number(size)},
    change: {verb: 'put', button: 'Write', item: 'Field', body: 'Value'}},
  maxima: {title: 'Maxima', word: 'max', columns: {...VALUE, ...WRITTEN}, change: {verb: 'raise', button: 'Raise', body: 'Number', field: 'value'}},
  minima: {title: 'Minima', word: 'min', columns: {...VALUE, ...WRITTEN}, change: {verb: 'lower', button: 'Lower', body: 'Number', field: 'value'}},
};

export function ValueTabs({view}) {
  const tabs = [...Object.entries(KINDS).map(([name, {title}]) => [title, name]), ['Aggregates', 'aggregates']];
  return html`<${Heading} title="Values"/><${Tabs} label="Kinds of values" view=${view} tabs=${tabs}/>`;
}

function path(view, name, item) {
  return [view, name, ...(item === undefined ? [] : [KINDS[view].items, item])].map(encodeURIComponent).join('/');
}

/** @param name undefined if the user types it */
function Change({view, name, draft, setDraft}) {
  const {word, items, change: {verb, button, item, body, field}} = KINDS[view];
  const [error, setError] = useState('');
  const operands = [name ?? draft.Name, ...[item, body].filter(Boolean).map(label => draft[label])];

  function submit(event) {
    event.preventDefault();
    const options = field ? {method: 'POST', body: `{"${field}": ${BigInt(draft[body])}}`} : {method: 'PUT', body: draft[body]};
    fetchJson(path(view, operands[0], item && draft[item]), options)
      .then(() => setError(''), ({message}) => setError(message));
  }

  return html`<${Card} id="change" title="Change"><form onSubmit=${submit}>
    <div class="row fields">${[name === undefined && 'Name', item, body].filter(Boolean).map(label => html`<label>${label}
      <${label === 'Value' ? 'textarea' : 'input'} name=${label} rows="1" autocomplete="off" spellcheck=${false} required=${label !== 'Value'}
        pattern=${field && label === body ? '-?[0-9]+' : undefined} title=${field && label === body ? 'An integer' : undefined}
        value=${draft[label] ?? ''} onInput=${event => setDraft({...draft, [label]: event.target.value})}/></label>`)}
      <button class="primary">${button}</button>
    </div>
    <p role="status" class="bad">${error}</p>
    <${Command} words=${[word, verb]} operands=${operands}/>
  </form><//>`;
}

export function Values({view, query}) {
  const {title, word, items, columns} = KINDS[view];
  const [draft, setDraft] = useState({});
  const list = useLoad(query.after ?? '', async signal => {
    const {names, next} = await fetchJson(withQuery(view, {limit: NAMES, after: query.after}), {signal});
    const rows = [];
    for (const name of names) { // in turn, because the watches leave few connections
      rows.push({name, found: await fetchJson(withQuery(path(view, name), {limit: items && 1}), {signal}).catch(() => null)});
    }
    return {rows, next};
  });
  useListener('entry', ({entry}) => partOf(entry)?.view === view && list.reload());
  return html`<${ValueTabs} view=${view}/>
    <${Card} id="values"><${Loaded} from=${list}>${({rows, next}) => html`
      <${Table} rows=${rows} rowKey=${({name}) => name} empty=${'There are no ' + title.toLowerCase() + '.'} columns=${{
        Name: ({name}) => html`<a href=${href(view, name)}>${name}</a>`,
        ...Object.fromEntries(Object.entries(columns).map(([label, cell]) => [label, ({found}) => found && cell(found)])),
      }}/>
      <${Pager} query=${query} next=${next}/>`}<//>
      <${Command} words=${[word]}/>
    <//>
    ${useDevelopment() && html`<${Change} view=${view} draft=${draft} setDraft=${setDraft}/>`}`;
}

/** @param edit fills in the form; false if the page may not write */
function Items({view, name, rows, edit}) {
  const {items, change} = KINDS[view];
  const text = one => shorten(textOf(one, 'value'), VALUE_LENGTH_MAX);
  return html`<${Table} rows=${rows} rowKey=${row => row.element ?? row.field} empty=${'There are no ' + items + '.'} columns=${{
    [change.item]: row => row.element ?? row.field,
    Value: row => change.body && [text(row), row.concurrent?.map(other => html`
      <p class="faint">Concurrently, by <${AgentLink} id=${other.owner}/>: ${text(other)}</p>`)],
    ...WRITTEN,
    '': row => edit && html`<span class="actions">
      ${row.value !== undefined && html`<button type="button" onClick=${() => edit({Field: row.field, Value: row.value})}>Edit</button>`}
      <${Action} label="Remove" path=${path(view, name, row.element ?? row.field)}/></span>`,
  }}/>`;
}

export function Value({view, subject: name, query}) {
  const {title, word, items, columns} = KINDS[view];
  const [draft, setDraft] = useState({});
  const development = useDevelopment();
  const value = useJson(withQuery(path(view, name), items ? {limit: ITEMS, after: query.after} : {}));
  useListener('entry', ({entry}) => partOf(entry)?.name === name && value.reload());

  function edit(fields) {
    setDraft(fields);
    document.querySelector('#change textarea').focus();
  }

  return html`<${Heading} title=${name} trail=${[[title, href(view)]]}/>
    <${Card} id="value"><${Loaded} from=${value}>${found => html`
      <${Facts} facts=${Object.fromEntries(Object.entries(columns).map(([label, cell]) => [label, cell(found)]))}/>
      ${items && html`<${Items} view=${view} name=${name} rows=${found[items]} edit=${development && edit}/>`}
      <${Pager} query=${query} next=${found.next}/>
      ${development && view === 'counters' && html`<${Action} label="Delete" question=${'Delete the counter ' + name + '?'} path=${path(view, name)} done=${() => location.replace(href(view))}/>`}
      <${Command} words=${[word, items ? 'list' : 'get']} operands=${[name]}/>`}<//>
    <//>
    ${development && html`<${Change} view=${view} name=${name} draft=${draft} setDraft=${setDraft}/>`}`;
}
