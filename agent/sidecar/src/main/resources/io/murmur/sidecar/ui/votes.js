// Questions to the voters, and what they decided. Only a swarm with an authority has voters.
import {fetchJson} from './agent.js';
import {command, make, number, plural, refill} from './elements.js';
import {isOwn} from './entries.js';
import * as swarm from './swarm.js';

export const id = 'votes';
export const title = 'Decisions';

const READ_MILLIS = 1_000;
const SHOWN_MAX = 20;

function describe(question, epoch) {
  const open = question.status === 'open';
  const most = Math.max(1, epoch?.weight ?? 0);
  return make('li', {class: question.status},
    make('h3', {}, question.text ?? question.id),
    make('p', {}, open ? 'open' + (question.endMillis ? ' until ' + new Date(question.endMillis).toLocaleTimeString() : '')
      : question.status === 'decided' ? 'decided: ' + question.choice : question.status.replace('-', ' ')),
    ...question.choices.map(({name, weight}) => make('label', {class: 'choice'}, name, make('progress', {max: String(most), value: String(weight)}),
      number(100 * weight / most) + ' %')),
    command(...(open && !question.answer ? ['vote', question.id.slice(0, 8), question.choices[0].name] : ['decisions', question.id.slice(0, 8)])));
}

export function fill(container, shown) {
  const voters = make('p');
  const list = make('ul', {class: 'questions'});
  container.append(voters, list, command('questions'), command('voters'));
  let waiting = false;
  /** Whether voting is disabled. Enabling it requires a restart of the agent. */
  let none = false;

  async function read() {
    waiting = false;
    try {
      const {epoch, questions} = await fetchJson('questions');
      voters.textContent = epoch
        ? plural(epoch.voters, 'voter') + ', ' + (epoch.failures === 0 ? 'none' : number(epoch.failures)) + ' of which may fail'
        : 'There are no voters yet.';
      refill(list, questions.slice(0, SHOWN_MAX).map(question => describe(question, epoch)));
      shown(true);
      if (questions.some(question => question.status === 'open')) {
        soon(); // ballots do not appear in the watch, so poll
      }
    } catch (error) {
      none = error.status === 404;
      shown(false);
    }
  }

  function soon() {
    if (!waiting && !document.hidden) {
      waiting = true;
      setTimeout(read, READ_MILLIS);
    }
  }

  swarm.on('entry', ({entry}) => !none && isOwn(entry) && soon());
  swarm.on('watching', on => on && read());
}
