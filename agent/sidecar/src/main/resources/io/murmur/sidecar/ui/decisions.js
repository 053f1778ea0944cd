// Questions to the voters, and what they decided. Only a swarm with an authority has voters.
import {href} from './address.js';
import {Command} from './command.js';
import {number, percent, plural, shorten, shortId, time} from './format.js';
import {AgentLink, Badge, Card, Disabled, Facts, Heading, Loaded, mono, Table} from './parts.js';
import {html, isDisabled, useJson, useLayoutEffect, useWatch} from './view.js';

const SHOWN_MAX = 50;
/** Ballots do not appear in the watch, so the page polls while a question is open. */
const BALLOTS_MILLIS = 1_000;

function NoVoting() {
  return html`<${Disabled} title="Decisions">This swarm does not vote, because <code>security.authority</code> is not set.<//>`;
}

/** Keeps loaded questions current. */
function useUpdates(loaded, anyOpen) {
  useWatch('questions-watch', loaded.reload);
  useLayoutEffect(() => {
    const timer = anyOpen ? setInterval(() => document.hidden || loaded.reload(), BALLOTS_MILLIS) : undefined;
    return () => clearInterval(timer);
  }, [loaded, anyOpen]);
}

function status(question) {
  return html`<${Badge} text=${question.status.replace('-', ' ')}/>`;
}

function Ballots({question: {id, status: state, choices, choice, answer}, epoch}) {
  const all = Math.max(1, epoch?.weight ?? 0);
  return html`
    <div class="choices">${choices.map(({name, weight}) => html`<label class=${name === choice ? 'choice won' : 'choice'}>
      <span>${name}</span><progress max=${all} value=${weight}/><span>${percent(weight / all)}</span>
    </label>`)}</div>
    ${state === 'open' && epoch && html`<p class="faint">A choice needs ${percent(epoch.quorum / all)} of the weight.</p>`}
    ${state !== 'open' ? html`<${Command} words=${['decisions', shortId(id)]}/>`
      : !answer && epoch?.isVoter && html`<${Command} words=${['vote']} operands=${[shortId(id), choices[0].name]}/>`}`;
}

function link({id, text}) {
  return html`<a href=${href('decisions', id)}>${shorten(text ?? shortId(id), 200)}</a>`;
}

function Voters() {
  const voters = useJson('voters');
  const epoch = voters.data?.epoch;
  return html`<${Card} id="voters" title="Voters" aside=${epoch && html`<span class="faint">${
      plural(epoch.voters, 'voter')}, ${epoch.failures === 0 ? 'none' : number(epoch.failures)} of which may fail</span>`}>
    <${Loaded} from=${voters}>${data => html`<${Table} rows=${data.voters} rowKey=${({id}) => id} empty="There are no voters yet." columns=${{
      Voter: ({id, name, revoked, reachable}) => html`<${AgentLink} id=${id} name=${name}/> ${
        (revoked || reachable === false) && html`<${Badge} text=${revoked ? 'revoked' : 'unreachable'} tone="bad"/>`}`,
      Weight: ({weight}) => percent(weight / Math.max(1, epoch?.weight ?? 0)),
      Honesty: ({honesty}) => percent(honesty / 100),
      Presence: ({presence}) => percent(presence / 100),
    }}/>`}<//>
    <${Command} words=${['voters']}/>
  <//>`;
}

export function Decisions() {
  const all = useJson('questions');
  const open = all.data?.questions.filter(question => question.status === 'open') ?? [];
  useUpdates(all, open.length > 0);
  return isDisabled(all.error) ? html`<${NoVoting}/>` : html`
    <${Heading} title="Decisions"/>
    <${Loaded} from=${all}>${({epoch, questions}) => html`
      <${Card} id="open" title="Open questions">
        ${open.length === 0 && html`<p class="empty">No question is open.</p>`}
        ${open.slice(0, SHOWN_MAX).map(question => html`<article class="question" key=${question.id}>
          <h3>${link(question)}</h3>
          ${question.endMillis && html`<p class="faint">Open until ${time(question.endMillis)}</p>`}
          <${Ballots} question=${question} epoch=${epoch}/>
        </article>`)}
        ${open.length > SHOWN_MAX && html`<p class="faint">The command lists ${number(open.length - SHOWN_MAX)} more.</p>`}
        <${Command} words=${['questions']}/>
      <//>
      <${Card} id="results" title="Latest results">
        <${Table} rows=${questions.filter(question => question.status !== 'open').slice(0, SHOWN_MAX)} rowKey=${({id}) => id}
            empty="Nothing has been decided yet." columns=${{
          Question: link,
          Result: question => html`${status(question)} ${question.choice}`,
          'Asked by': ({author}) => author && html`<${AgentLink} id=${author}/>`,
        }}/>
        <${Command} words=${['decisions']}/>
      <//>
      <${Voters}/>`}<//>`;
}

export function Decision({subject: id}) {
  const found = useJson('questions/' + encodeURIComponent(id));
  const epoch = useJson('voters').data?.epoch;
  useUpdates(found, found.data?.status === 'open');
  return isDisabled(found.error) ? html`<${NoVoting}/>` : html`
    <${Heading} title=${'Question ' + shortId(id)} trail=${[['Decisions', href('decisions')]]}>${found.data && status(found.data)}<//>
    <${Loaded} from=${found}>${question => html`<${Card} id="question" title=${question.text}>
      <${Facts} facts=${{
        Result: question.choice,
        'Asked by': question.author && html`<${AgentLink} id=${question.author}/>`,
        Deadline: question.endMillis && time(question.endMillis),
        'This agent’s answer': question.answer,
        Block: question.height !== undefined && number(question.height),
        Id: mono(question.id),
      }}/>
      <${Ballots} question=${question} epoch=${epoch}/>
    <//>`}<//>`;
}
