// The components that views share.
import {here, href, replace} from './address.js';
import {ApiError} from './agent.js';
import {number, plural, shorten} from './format.js';
import {nameOf} from './names.js';
import * as swarm from './swarm.js';
import {PARTIAL_BECAUSE} from './troubles.js';
import {html, useLayoutEffect, useTopic} from './view.js';

const TONES = {alive: 'good', healthy: 'good', decided: 'good', suspect: 'warn', degraded: 'warn', 'no quorum': 'warn',
  dead: 'bad', unhealthy: 'bad', 'no leader': 'bad', open: 'info', leader: 'info'};
const TAG_LENGTH_MAX = 32;
const TAG_ITEMS_MAX = 4;

/**
 * The heading of a view, which also names the browser's tab.
 *
 * @param trail the [label, address] of each view above this one
 */
export function Heading({title, trail = [], children}) {
  useTitle(title);
  return html`<header class="heading">
    ${trail.length > 0 && html`<nav class="trail" aria-label="Breadcrumbs">${trail.map(([label, to]) => html`<a href=${to}>${label}</a>`)}</nav>`}
    <div><h1>${title}</h1>${children}</div>
  </header>`;
}

export function useTitle(title) {
  useLayoutEffect(() => {
    document.title = [title, swarm.version?.name, 'Murmur'].filter(Boolean).join(' · ');
  }, [title]);
}

export function Card({id, title, aside, children}) {
  return html`<section class="card" id=${id} tabindex="-1">
    ${title && html`<header><h2>${title}</h2>${aside}</header>`}${children}
  </section>`;
}

/**
 * A table whose rows become blocks on a narrow screen. Columns without content are left out.
 *
 * @param columns for each heading, a function from a row to its cell. The first cell names the row
 * @param empty the text that replaces a table without rows
 */
export function Table({rows, columns, rowKey = (_, i) => i, empty}) {
  if (rows.length === 0) {
    return html`<p class="empty">${empty}</p>`;
  }
  const [first, ...others] = Object.entries(columns).map(([name, cell]) => ({name, cells: rows.map(row => cell(row) || null)}))
    .filter(({cells}, i) => i === 0 || cells.some(Boolean));
  return html`<table>
    <thead><tr>${[first, ...others].map(({name}) => html`<th scope="col">${name}</th>`)}</tr></thead>
    <tbody>${rows.map((row, i) => html`<tr key=${rowKey(row, i)}>
      <th scope="row">${first.cells[i]}</th>${others.map(({name, cells}) => html`<td data-label=${name}>${cells[i]}</td>`)}
    </tr>`)}</tbody>
  </table>`;
}

/** A list of names and values. Those without a value are left out. */
export function Facts({facts}) {
  return html`<dl>${Object.entries(facts).filter(([, value]) => value).map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
}

/** A row of figures, each a {label, value, note, tone, to}. */
export function Figures({figures}) {
  return html`<div class="figures">${figures.filter(Boolean).map(({label, value, note, tone = '', to}) => html`
    <${to ? 'a' : 'div'} key=${label} href=${to}><span>${label}</span><b>${value}</b><small class=${tone}>${note}</small><//>`)}</div>`;
}

export function Badge({text, tone = TONES[text] ?? ''}) {
  return html`<span class=${'badge ' + tone}>${text}</span>`;
}

/** @param whole whether to show long tags in full, instead of keeping a table's other columns in sight */
export function tagList(tags = {}, whole = false) {
  return Object.keys(tags).length > 0 && html`<span class="tags">${Object.entries(tags).map(([name, value]) => {
    const items = value.split(',');
    const shown = whole ? items : items.slice(0, TAG_ITEMS_MAX).map(item => shorten(item, TAG_LENGTH_MAX));
    return html`<code title=${name + '=' + value}><i>${name}=</i>${shown.map((item, i) => html`<span>${item}${i < items.length - 1 && html`<i>,</i>`}</span>`)}${
      shown.length < items.length && html`<i>+${items.length - shown.length} more</i>`}</code>`;
  })}</span>`;
}

export function mono(text) {
  return html`<code class=${text.length <= 24 ? 'whole' : ''}>${text}</code>`;
}

export function AgentLink({id, name}) {
  useTopic('names');
  return html`<a href=${href('agents', id)}>${name || nameOf(id)}</a>`;
}

/** Links to an agent of which only the name is known. Names need not be unique, so the link may lead to a search. */
export function nameLink(name) {
  const alike = [...swarm.members.values()].filter(member => member.name === name);
  return html`<a href=${alike.length === 1 ? href('agents', alike[0].id) : href('agents', '', {q: name})}>${name}</a>`;
}

export function joined(items) {
  return items.length > 0 && items.map((item, i) => [i > 0 && ', ', item]);
}

/** Renders what useLoad returned: its error, whether it is partial, and its data through the child function. */
export function Loaded({from: {data, error}, children}) {
  const coverage = data?.coverage;
  return [
    error && html`<p class="notice" role="alert">${error instanceof ApiError ? error.message : 'The agent did not respond.'}</p>`,
    coverage?.partial && html`<p class="notice partial">This answer is partial: it covers ${plural(coverage.agents, 'agent')} in ${
      plural(coverage.groups, 'group')}. ${PARTIAL_BECAUSE[coverage.reason]}</p>`,
    data === undefined ? !error && html`<p class="empty" aria-busy="true">Loading…</p>` : children(data),
  ];
}

/** A search field whose text is the parameter q of the address. */
export function Search({label, query}) {
  return html`<input type="search" id="search" aria-label=${label} placeholder=${label} autocomplete="off" spellcheck=${false}
    value=${query.q ?? ''} onInput=${event => replace(here({q: event.target.value, after: ''}))}/>`;
}

/**
 * Links that set the parameter health of the address.
 *
 * @param count returns the number of rows with a health, if it is known
 */
export function HealthFilter({choices, query, count}) {
  return html`<nav class="filter" aria-label="Filter by health">${['', ...choices].map(health => html`
    <a href=${here({health, after: ''})} aria-current=${health === (query.health ?? '') ? 'true' : undefined}>${health || 'all'}${
      count && html` <b>${number(count(health))}</b>`}</a>`)}</nav>`;
}

/** @param tabs the [label, view] of each */
export function Tabs({label, tabs, view}) {
  return html`<nav class="tabs" aria-label=${label}>${tabs.map(([text, name]) => html`
    <a href=${href(name)} aria-current=${name === view ? 'page' : undefined}>${text}</a>`)}</nav>`;
}

function toStartOfCard(event) {
  if (event.target.href) {
    const card = event.target.closest('.card');
    card.focus({preventScroll: true});
    card.scrollIntoView();
  }
}

/** Links to the first and the next page of a list, through the parameter after. */
export function Pager({query, next}) {
  return (query.after || next) && html`<nav class="pager" aria-label="Pages" onClick=${toStartOfCard}>
    ${query.after && html`<a href=${here({after: ''})}>First page</a>`}${next && html`<a rel="next" href=${here({after: next})}>Next page</a>`}
  </nav>`;
}

/** The view of a feature that the agent does not have. */
export function Disabled({title, children}) {
  return html`<${Heading} title=${title}/><${Card}><p class="empty">${children}</p><//>`;
}
