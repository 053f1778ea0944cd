// The aggregates, and the figures of one. In a tree each takes a gather, so the list shows no figures.
import {href} from './address.js';
import {Command} from './command.js';
import {number, plural} from './format.js';
import {AgentLink, Badge, Card, Facts, Heading, Loaded, Table} from './parts.js';
import {ValueTabs} from './values.js';
import {html, useJson} from './view.js';

/** Agents round what they report to six decimal places. */
const exact = value => number(value, 6);

export function Aggregates({view}) {
  const own = useJson('reports').data?.values ?? [];
  return html`<${ValueTabs} view=${view}/>
    <${Card} id="values"><${Loaded} from=${useJson('aggregates')}>${({aggregates}) => html`
      <${Table} rows=${aggregates} rowKey=${({name}) => name} empty="No aggregate is defined." columns=${{
        Name: ({name, publish}) => html`<a href=${href(view, name)}>${name}</a> ${publish && html`<${Badge} text="published"/>`}`,
        Shape: ({shape}) => shape,
        'This agent reports': ({name}) => own.filter(one => one.name === name).map(({value}) => value === undefined ? 'a text' : exact(value))[0],
      }}/>`}<//>
      <${Command} words=${['aggregate', 'list']}/>
    <//>`;
}

export function Aggregate({view, subject: name}) {
  const found = useJson('aggregates/' + encodeURIComponent(name) + '?partial=true');
  return html`
    <${Heading} title=${name} trail=${[['Aggregates', href(view)]]}>${found.data && html`<${Badge} text=${found.data.definition.shape}/>`}<//>
    <${Card} id="aggregate"><${Loaded} from=${found}>${({figures: {count, sum, mean, min, max, distinct, quantiles = [], top = [], error}, coverage}) => {
      const estimate = (value, digits) => number(value, digits) + (error > 0 ? ' ± ' + number(100 * error, 1) + '\u00a0%' : '');
      return html`
        <${Facts} facts=${{
          'Reported by': number(count) + ' of ' + plural(coverage.agents, 'agent'),
          ...(mean !== undefined && {Sum: exact(sum), Mean: exact(mean), Minimum: exact(min), Maximum: exact(max)}),
          'Distinct values': distinct !== undefined && estimate(distinct),
          ...Object.fromEntries(quantiles.map(({quantile, value}) => ['Quantile ' + quantile, estimate(value, Math.abs(value) < 1 ? 6 : 2)])),
        }}/>
        ${top.length > 0 && html`<h2>Highest values</h2><${Table} rows=${top} columns=${{
          Agent: ({id, name}) => html`<${AgentLink} id=${id} name=${name}/>`,
          Value: ({value}) => exact(value),
        }}/>`}
        <${Command} words=${['aggregate', 'get']} operands=${[name]}/>`;
    }}<//><//>`;
}
