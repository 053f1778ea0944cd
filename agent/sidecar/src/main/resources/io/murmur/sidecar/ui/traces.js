// This agent's recent traces, and the waterfall of one.
import {here, href} from './address.js';
import {fetchJson, withQuery} from './agent.js';
import {Command} from './command.js';
import {number, plural, shorten, shortId, span, time} from './format.js';
import {Badge, Card, Facts, Heading, Loaded, mono, nameLink, Table} from './parts.js';
import {html, useJson, useLoad, useState} from './view.js';

const LISTED = 50;
const ROWS = {folded: 100, all: 5_000};
const TICKS_MAX = 5;
const TEXT_LENGTH_MAX = 80;

const duration = millis => millis < 10_000 ? number(millis, millis < 1 ? 2 : millis < 100 ? 1 : 0) + ' ms' : span(millis);

function TracedWrite() {
  return html`<${Command} words=${['put']} operands=${['trace-example', 'hello']} options=${['--trace']}/>`;
}

function open(event, recent = []) {
  event.preventDefault();
  // A traceparent header holds an id too.
  const text = event.target.elements.trace.value.trim().toLowerCase();
  location.hash = href('traces', /[0-9a-f]{32}/.exec(text)?.[0] ?? recent.find(({id}) => id.startsWith(text))?.id ?? text);
}

export function Traces() {
  const listed = useJson('traces?limit=' + LISTED);
  return html`<${Heading} title="Traces"/>
    <${Card} id="traces" title="Recent at this agent">
      <${Loaded} from=${listed}>${({traces}) => html`
        <${Table} rows=${traces} rowKey=${({id}) => id} empty="This agent has no recent trace. Add --trace to a command to make one." columns=${{
          Trace: ({id, name, error}) => html`<a href=${href('traces', id)}>${shorten(name, TEXT_LENGTH_MAX)}</a> ${error && html`<${Badge} text="failed" tone="bad"/>`}`,
          Subject: ({subject}) => subject && mono(shorten(subject, TEXT_LENGTH_MAX)),
          Started: ({startMillis}) => html`<span class="whole">${time(startMillis)}</span>`,
          'Time here': ({millis}) => html`<span class="whole">${duration(millis)}</span>`,
          'Spans here': ({spans}) => number(spans),
        }}/>
        ${traces.length === 0 && html`<${TracedWrite}/>`}
        <${Command} words=${['trace']}/>`}<//>
    <//>
    <${Card}><form onSubmit=${event => open(event, listed.data?.traces)}>
      <label for="trace">Open any agent’s trace by its id, or by a traceparent header</label>
      <div class="row"><input id="trace" autocomplete="off" spellcheck=${false} required/><button>Open</button></div>
    </form><//>`;
}

/** Returns the smallest round interval that divides an axis into few enough parts. */
function tickMillis(millis) {
  const power = 10 ** Math.floor(Math.log10(millis / TICKS_MAX));
  return [1, 2, 5, 10].map(factor => factor * power).find(tick => tick * TICKS_MAX >= millis);
}

function Row({row: {depth, agent, name, subject, startMillis, millis, error, note, slowest, folded, attributes}, share}) {
  const [opened, setOpened] = useState(false);
  const kind = [slowest && 'slowest', error && 'failed', folded > 0 && 'folded'].filter(Boolean).join(' ');
  const line = html`
    <span class="label"><b>${agent}</b> <span>${shorten(name, TEXT_LENGTH_MAX)}</span> ${subject && html`<code>${shorten(subject, TEXT_LENGTH_MAX)}</code> `}${
      error && html`<span class="bad">✕ ${error}</span> `}${note && html`<span class="faint">${note}</span>`}</span>
    <span class="time">${slowest && html`<span role="img" aria-label="on the slowest path">◆ </span>`}${duration(millis)}</span>
    <span class="track"><i style=${{'--start': share(startMillis), '--length': share(millis)}}/></span>`;
  return html`<li class=${kind} style=${{'--depth': String(depth)}}>${folded > 0 ? html`<div class="line">${line}</div>` : html`
    <details onToggle=${event => setOpened(event.target.open)}><summary class="line">${line}</summary>${opened && html`
      <${Facts} facts=${{Agent: nameLink(agent), Start: 'after ' + duration(startMillis),
        ...Object.fromEntries(Object.entries(attributes ?? {}).map(([key, value]) => [key, mono(value)]))}}/>`}
    </details>`}</li>`;
}

function Waterfall({rows, millis}) {
  const total = Math.max(millis, 0.01);
  const tick = tickMillis(total);
  const share = part => 100 * part / total + '%';
  const ticks = Array.from({length: Math.ceil(total / tick)}, (_, i) => i * tick);
  return html`<div class="waterfall" style=${{'--tick': share(tick)}}>
    <div class="line axis" aria-hidden="true"><span class="label">Agent and span</span><span class="time">Duration</span>
      <span class="track">${ticks.map(at => html`<span>${at < 0.88 * total && (tick < 1_000 ? number(at, 3) + ' ms' : number(at / 1_000) + ' s')}</span>`)}</span></div>
    <ol>${rows.map(row => html`<${Row} row=${row} share=${share}/>`)}</ol>
  </div>`;
}

export function Trace({subject: id, query}) {
  const [reloads, setReloads] = useState(0);
  const path = withQuery('traces/' + encodeURIComponent(id) + '/waterfall', {rows: query.all ? ROWS.all : ROWS.folded, settle: true});
  // Each request asks other agents. An error is loaded as data, so that it is not retried either.
  const found = useLoad(reloads + path, signal => fetchJson(path, {signal}).then(data => ({data}), error => ({error})), () => false).data ?? {};
  return html`
    <${Heading} title=${'Trace ' + shortId(id)} trail=${[['Traces', href('traces')]]}>
      <button class="button" onClick=${() => setReloads(reloads + 1)}>Reload</button>
    <//>
    <${Card} id="waterfall">
      <${Loaded} from=${found}>${trace => html`
        <${Facts} facts=${{Summary: trace.summary + ' ' + (trace.slowest ?? ''), Started: time(trace.startMillis), Id: mono(trace.id)}}/>
        ${trace.gaps.map(({text}) => html`<p class="notice">${text}</p>`)}
        <${Waterfall} rows=${trace.rows} millis=${trace.millis}/>
        <p class="faint">◆ marks the slowest path. Select a span for its attributes. ${
          !query.all && trace.rows.some(row => row.folded > 0) && html`<a href=${here({all: 1})}>Show all ${plural(trace.spans, 'span')}</a>`}</p>
        <${Command} words=${['trace']} operands=${[trace.id]} options=${query.all ? ['--all'] : []}/>`}<//>
      ${found.error?.kind === 'not-found' && html`<p>Agents keep spans for at most 15 minutes. To make a new trace, add <code>--trace</code> to a command. It then appears in <a href=${href('traces')}>the list</a>.</p><${TracedWrite}/>`}
    <//>`;
}
