// The teams with what they use, and the jobs that are connected to gateways.
import {href} from './address.js';
import {withQuery} from './agent.js';
import {Command, option} from './command.js';
import {Action, useMayAdminister} from './editor.js';
import {number, size, time} from './format.js';
import {Card, Heading, Loaded, mono, nameLink, Table} from './parts.js';
import {html, useJson} from './view.js';

function used(bytes, quota) {
  return bytes != null && html`<label><span class="whole">${size(bytes)} of ${size(quota)}</span><progress max=${quota} value=${bytes}/></label>`;
}

export function Jobs({subject: only}) {
  const list = useJson(withQuery('jobs', {team: only}));
  const mayStop = useMayAdminister();
  const stop = (path, question) => mayStop && html`<span class="actions"><${Action} label="Stop" ...${{path, question}} done=${list.reload}/></span>`;
  return html`<${Heading} title=${only || 'Jobs'} trail=${only ? [['Jobs', href('jobs')]] : []}/>
    <${Loaded} from=${list}>${({teams, jobs, missing}) => {
      const more = teams.reduce((sum, team) => sum + team.jobs, 0) - jobs.length;
      return html`
        ${missing.length > 0 && html`<p class="notice partial">These gateways did not respond, so their jobs and requests are missing: ${missing.join(', ')}.</p>`}
        <${Card} id="teams" title="Teams"><${Table} rows=${teams} rowKey=${({team}) => team} empty="There is no team." columns=${{
          Team: ({team}) => html`<a href=${href('jobs', team)}>${team}</a>`,
          Jobs: team => number(team.jobs),
          Tokens: ({tokens}) => number(tokens),
          Gossip: ({usage, quota}) => used(usage?.bytes, quota),
          Ledger: ({usage, quota}) => used(usage?.ledgerBytes, quota),
          Requests: ({requests}) => number(requests),
          Refused: ({refusals}) => number(refusals),
          '': ({team, tokens}) => tokens > 0 && stop('teams/' + encodeURIComponent(team), `Delete the tokens of ${team}, and stop all its jobs? Its data stays.`),
        }}/><//>
        <${Card} id="jobs" title="Connected jobs"><${Table} rows=${jobs} rowKey=${({team, job, address}) => `${team}/${job} ${address}`} empty="No job is connected." columns=${{
          Job: ({team, job}) => team + '/' + job,
          Gateway: ({gateway}) => nameLink(gateway),
          From: ({address}) => mono(address),
          Since: ({sinceMillis}) => time(sinceMillis),
          Connections: ({connections}) => number(connections),
          '': ({team, job}) => stop('jobs/' + encodeURIComponent(team + '/' + job)),
        }}/>
          ${more > 0 && html`<p class="faint">${number(more)} more are not listed.</p>`}
          <${Command} words=${['jobs']} options=${option('--team', only)}/>
        <//>`;
    }}<//>`;
}
