// The overview: the status of the swarm, its problems, its main figures, and what is happening in it.
import {href} from './address.js';
import {Command} from './command.js';
import {number, plural, time} from './format.js';
import {MemberRing, useEveryone} from './members.js';
import {Card, Figures, useTitle} from './parts.js';
import * as swarm from './swarm.js';
import * as troubles from './troubles.js';
import {html, useJson, useTopic} from './view.js';
import {DelayChart, Writes} from './writes.js';

export function Problems() {
  return html`<section id="troubles" aria-label="Problems" aria-live="polite">${
    troubles.status.problems.map(({title, reason, remedy, link, commands}) => html`<article>
      <h2>${title}</h2>
      ${reason && html`<p>${reason}</p>`}
      <p>${remedy}${link && html`<a href=${link[1]}>${link[0]}</a>`}</p>
      ${commands.map(command => html`<${Command} ...${command}/>`)}
    </article>`)}</section>`;
}

/** A figure's note, which is an alarm if anything is wrong. */
function note(wrong, alarm, otherwise) {
  return wrong > 0 ? {note: number(wrong) + ' ' + alarm, tone: 'bad'} : {note: otherwise};
}

function MainFigures() {
  useTopic('services');
  const {live, dead, groups, lost, partial} = troubles.census();
  const services = troubles.services.data?.services;
  const {shards} = troubles;
  const voting = useJson('questions').data;
  const atLeast = partial ? '≥ ' : '';
  return html`<${Figures} figures=${[
    {label: 'Live agents', value: atLeast + number(live), to: href('agents'), ...note(dead, 'dead', 'none dead')},
    swarm.inTree && {label: 'Groups', value: atLeast + number(groups), to: href('tree'), ...note(lost, 'lost', 'none lost')},
    services && {label: 'Services', value: number(services.length), to: href('services'),
      ...note(services.filter(one => one.healthy < one.instances).length, 'with failed checks', services.length > 0 ? 'all healthy' : 'none registered')},
    shards && {label: 'Ledger shards', value: number(shards.length), to: href('ledger'),
      ...note(shards.filter(shard => !shard.leader).length, 'without a leader', shards.length > 0 ? 'none without a leader' : 'not founded')},
    voting && {label: 'Open questions', value: number(voting.questions.filter(one => one.status === 'open').length),
      to: href('decisions'), note: plural(voting.epoch?.voters ?? 0, 'voter')},
  ]}/>`;
}

function Group() {
  const everyone = useEveryone()?.data?.members;
  return html`<${Card} id="members" title=${everyone ? 'Members' : 'This agent’s group'}
      aside=${html`<a href=${href('agents')}>All agents</a>`}>
    <${MemberRing} members=${everyone ?? swarm.sorted()} leader=${swarm.leader}/>
    <${Command} words=${['members']}/>
  <//>`;
}

function Patterns() {
  const patterns = useJson('patterns').data?.patterns ?? [];
  return patterns.length > 0 && html`<${Card} id="patterns" title="Swarm patterns">
    ${patterns.map(({kind, text, since}) => html`<h3>${kind}</h3><p>${text}</p><p class="faint">Since ${time(since)}</p>`)}
    <${Command} words=${['patterns']}/>
  <//>`;
}

export function Overview() {
  useTitle('Overview');
  const {good, bad} = troubles.status;
  return html`
    <header class="heading"><h1 id="headline" aria-live="polite">${good}${good && bad && '. '}<span class="bad">${bad}</span></h1></header>
    <${Problems}/>
    <${MainFigures}/>
    <${Patterns}/>
    <div class="columns"><div class="stack"><${Group}/><${DelayChart}/></div><${Writes}/></div>`;
}
