// The logs of all nodes: the newest lines, or those around an event.

const beforeEventMs = 15000;
const afterEventMs = 15000;

/** @type {(log: Answers['log']) => void} */
function renderLog({ lines = [], omitted, missing }) {
  const at = Number(filter('at'));
  const rows = [...lines].reverse().map(({ node, time, level = 0, message }) => build(
    'li', at && Math.abs(Number(time) - at) < 500 ? 'line name marked' : 'line name', clock(Number(time)), ' ',
    toned(levelTones[level], build('b', '', shortLevels[level])), ` ${node}  ${message}`));
  draw(
    'lines',
    at > 0 ? build('p', 'soft', `Around ${dateOf(at)} `, clock(at), ', the newest first. ', link(addressWith({ at: '' }), '', 'Follow the log'))
      : remark('Live, the newest first.'),
    withoutNodes(missing), build('ol', '', ...rows), rows.length === 0 && remark('No lines. A node keeps its newest 2,000, until it stops.'),
    omitted !== undefined && remark(`${count(Number(omitted))} older lines are left out. Choose a node or a level, or search.`));
}

/** @type {(status: Status) => void} */
function offerNodes({ members }) {
  const select = /** @type {HTMLSelectElement} */ (byId('log-node'));
  const offered = [...select.options].map((option) => option.value);
  for (const { name } of members.filter((member) => !offered.includes(member.name))) {
    select.add(new Option(name, name, false, name === filter('node')));
  }
}

/** @type {Part} */
async function loadLog() {
  const at = Number(filter('at'));
  const log = await ask('log', {
    nodes: filter('node') ? [filter('node')] : [],
    level: Number(filter('level')),
    search: filter('text'),
    ...(at > 0 && { since: at - beforeEventMs, until: at + afterEventMs }),
  });
  return () => renderLog(log);
}
