// The table of the cluster's members, as gossip knows them.

/** @type {(member: Member) => HTMLTableSectionElement} */
function createMember(member) {
  const group = create('tbody', 'member');
  const row = group.insertRow();
  const node = create('td');
  node.append(create('a', 'who', member.name), create('span', 'tags'), create('span', 'below roles'));
  const state = create('td');
  state.append(create('span', 'state'));
  row.append(node, state, create('td', 'number'), create('td', 'number up'));
  const addresses = group.insertRow();
  addresses.className = 'addresses';
  addresses.insertCell().colSpan = 4;
  return group;
}

/** @type {(name: string) => string} */
const relayedPage = (name) => besidePage(`${isRelayed ? '..' : 'nodes'}/${encodeURIComponent(name)}/`).href;

// Null where the address makes no URL. Below a proxy's path, the members' own addresses are out of reach.
/** @type {(member: Member) => string | null} */
function pageOf(member) {
  if (location.pathname !== '/view-logs') return relayedPage(member.name);
  if (!member.webAddress) return null;
  try {
    return new URL(`${location.protocol}//${member.webAddress}/view-logs`).href;
  } catch {
    return null;
  }
}

/** @type {(tags: HTMLElement, member: Member, isThisNode: boolean) => void} */
function renderTags(tags, member, isThisNode) {
  /** @type {[string, Tone][]} */
  const words = [];
  if (member.leader) words.push(['leader', 'accent']);
  if (isThisNode) words.push(['this node', 'quiet']);
  const shape = words.map(([word]) => word).join();
  if (tags.dataset.shape === shape) return;
  tags.dataset.shape = shape;
  tags.replaceChildren(...words.map(([word, tone]) => {
    const tag = create('span', 'tag', word);
    setTone(tag, tone);
    return tag;
  }));
}

/** @type {(cell: HTMLElement, member: Member) => void} */
function renderAddresses(cell, member) {
  const items = [
    member.webAddress ? `web ${member.webAddress}` : '',
    member.peerAddress ? `peer ${member.peerAddress}` : '',
    member.clientAddress ? `client ${member.clientAddress}` : '',
    `incarnation ${member.incarnation}`,
    `version ${member.version}`,
    member.applied > 0 ? `slot ${count(member.applied)}` : '',
    member.syncMilliseconds ? `sync ${member.syncMilliseconds} ms` : '',
    member.roundTripMilliseconds ? `round trip ${member.roundTripMilliseconds} ms` : '',
    isAway(member) ? '' : `up ${duration(member.ageMilliseconds)}`,
  ].filter((item) => item !== '');
  if (cell.childElementCount !== items.length) cell.replaceChildren(...items.map(() => create('span')));
  items.forEach((item, index) => setText(cell.children[index], item));
}

/** @type {(group: HTMLTableSectionElement, member: Member, isThisNode: boolean) => void} */
function renderMember(group, member, isThisNode) {
  const [node, state, behind, age] = group.rows[0].cells;
  const link = /** @type {HTMLAnchorElement} */ (node.querySelector('.who'));
  const page = isThisNode || isAway(member) ? null : pageOf(member);
  if (!page) link.removeAttribute('href');
  else if (link.href !== page) link.href = page;
  renderTags(/** @type {HTMLElement} */ (node.querySelector('.tags')), member, isThisNode);
  setText(/** @type {HTMLElement} */ (node.querySelector('.roles')), member.roles.join(', '));
  renderAddresses(group.rows[1].cells[0], member);
  const stateText = /** @type {HTMLElement} */ (state.firstChild);
  setText(stateText, member.state);
  setTone(stateText, stateTones[member.state] ?? 'warn');
  setText(behind, member.behindMilliseconds > 0 ? shortDuration(member.behindMilliseconds) : '–');
  setText(age, isAway(member) ? `away ${shortDuration(member.awayMilliseconds)}` : shortDuration(member.ageMilliseconds));
}

/** @type {Map<string, HTMLTableSectionElement>} */
const memberGroups = new Map();

/** @type {(status: Status) => void} */
function renderMembers(status) {
  const names = new Set(status.members.map((member) => member.name));
  for (const [name, group] of memberGroups) {
    if (!names.has(name)) {
      group.remove();
      memberGroups.delete(name);
    }
  }
  const table = /** @type {HTMLTableElement} */ (byId('members'));
  status.members.forEach((member, index) => {
    const group = memberGroups.get(member.name) ?? createMember(member);
    memberGroups.set(member.name, group);
    const place = table.tBodies[index] ?? null;
    if (place !== group) table.insertBefore(group, place);
    renderMember(group, member, member.name === status.name);
  });
  const running = status.members.filter((member) => !isAway(member)).length;
  setText(byId('members-count'), `${running} of ${status.members.length} run`);
}
