/*
 * Who is the primary among three clusters; see docs/internals/models.md. A question to another cluster and its effect are one step, and
 * any question may get no response. The rules are those of node/Paxos.Replication/PartnerRules.cs and PromotionHistory.cs.
 */
#include "rules.h"

#define CLUSTERS 3

/* How many promotions, restores and disks that go back there are in all. */
#ifndef EVENTS
#define EVENTS 2
#endif

/* Each rule has the property that fails without it. check.sh reads these lines. */
mtype = {
  higher_term_stops,              /* one_primary */
  cluster_breaks_ties,            /* one_primary */
  successor_tells,                /* one_primary */
  standby_copies_history,         /* one_primary */
  standby_tells,                  /* no_older_term */
  term_is_from_clock,             /* later_force_prevails */
  term_is_above_known,            /* later_force_prevails */
  start_asks_partner,             /* no_write_after_return */
  standby_is_recorded,            /* no_write_after_return */
  switchover_records_standby,     /* no_write_after_return */
  start_awaits_standby,           /* no_write_after_return */
  start_awaits_higher_term,       /* no_write_after_return */
  start_yields,                   /* start_stops_nobody */
  waiting_term_stops_nobody,      /* start_stops_nobody */
  yielded_term_stops_nobody,      /* start_stops_nobody */
  detachment_begins_lineage,      /* stranger_stops_nobody */
  restore_begins_lineage,         /* stranger_stops_nobody */
  only_standby_is_awaited         /* no_needless_wait */
};

mtype = { one_primary, no_older_term, later_force_prevails, no_write_after_return, start_stops_nobody, stranger_stops_nobody };
mtype = { no_needless_wait, Primary, Standby, Superseded };

/* A cluster's replicated state, and what no node knows: the lineage that it truly has, and when its term began. */
typedef Disk {
  mtype mode;
  byte source, lineage, term, holder, known, known_term, standbys;
  byte true_lineage, began, began_known;
  bool had_standby, had_right_clock
};

Disk disk[CLUSTERS];
Disk copy;
byte copied = CLUSTERS;

/* Bit masks of clusters. A cluster is asking from a start of all its nodes until its first write. */
byte running = 7, asking, names[CLUSTERS];

/* For each primary, the clusters that have been its standbys in its term. */
byte has_called[CLUSTERS];

/* For each cluster, its standbys that were promoted while it was down and still remember that. */
byte replaced_by[CLUSTERS];
byte events, lineages = CLUSTERS;

#define is_primary(c) (disk[c].mode == Primary)
#define writes(c) (is_primary(c) && IN(running, c) && !IN(asking, c))
#define are_related(a, b) (disk[a].lineage == disk[b].lineage)
#define are_truly_related(a, b) (disk[a].true_lineage == disk[b].true_lineage)
#define wins_tie(a, b) (HAS(cluster_breaks_ties) && disk[a].term == disk[b].term && disk[a].holder > disk[b].holder)
#define outranks(a, b) (are_related(a, b) && (disk[a].term > disk[b].term || wins_tie(a, b)))
#define is_waiting(c) (is_primary(c) && IN(asking, c))
#define follows(standby, c) (disk[standby].mode == Standby && disk[standby].source == c)
#define has_yielded(other, c) (disk[other].mode == Superseded && disk[other].source == c && disk[other].known_term <= disk[c].term)
#define both_run(a, b) (a != b && IN(running, a) && IN(running, b))
#define higher(a, b) ((a) > (b) -> (a) : (b))

inline assign(to, from) {
  to.mode = from.mode;
  to.source = from.source;
  to.standbys = from.standbys;
  to.had_standby = from.had_standby;
  to.known = from.known;
  to.known_term = from.known_term;
  assign_history(to, from)
}

inline assign_history(to, from) {
  to.lineage = from.lineage;
  to.term = from.term;
  to.holder = from.holder;
  assign_truth(to, from)
}

inline assign_truth(to, from) {
  to.true_lineage = from.true_lineage;
  to.began = from.began;
  to.began_known = from.began_known;
  to.had_right_clock = from.had_right_clock
}

inline forget_promotion(c) {
  replaced_by[0] = replaced_by[0] & ~ONLY(c);
  replaced_by[1] = replaced_by[1] & ~ONLY(c);
  replaced_by[2] = replaced_by[2] & ~ONLY(c)
}

inline demote(old, teller) {
  disk[old].mode = Superseded;
  disk[old].source = teller;
  disk[old].known = teller;
  disk[old].known_term = disk[teller].term;
  asking = asking & ~ONLY(old)
}

inline supersede(old, teller) {
  check(stranger_stops_nobody, are_truly_related(old, teller));
  check(start_stops_nobody, !(writes(old) && (is_waiting(teller) || has_yielded(teller, old))));
  check(later_force_prevails, disk[teller].began != disk[old].began_known);
  check(later_force_prevails, disk[teller].began > disk[old].began || !disk[old].had_right_clock);
  demote(old, teller)
}

/* A wrong clock is far behind. A superseded cluster knows the term of the one that told it. */
inline promote(c, is_clock_right) {
  events++;
  if
  :: disk[c].mode == Superseded && outranks(disk[c].known, c) ->
    disk[c].term = disk[disk[c].known].term;
    disk[c].began = disk[disk[c].known].began
  :: else
  fi;
  disk[c].term = higher((is_clock_right && HAS(term_is_from_clock) -> 4 * events : 0), (HAS(term_is_above_known) -> disk[c].term + 1 : 0));
  disk[c].holder = c;
  disk[c].began_known = disk[c].began;
  disk[c].began = events;
  disk[c].had_right_clock = is_clock_right;
  disk[c].mode = Primary;
  disk[c].known = 0;
  disk[c].known_term = 0;
  disk[c].standbys = 0;
  disk[c].had_standby = false;
  asking = asking & ~ONLY(c);
  replaced_by[c] = 0
}

inline begin_lineage(c, rule) {
  disk[c].lineage = (HAS(rule) -> lineages : disk[c].lineage);
  disk[c].true_lineage = lineages;
  lineages++;
  forget_promotion(c)
}

#define replaces(c, old) (follows(c, old) && is_primary(old) && !IN(running, old) && IN(names[old], c) && IN(has_called[old], c))

/* Only the clock orders a promotion after one of which it does not know. */
inline fail_over(c, old, is_clock_right) {
  if
  :: replaces(c, old) && (is_clock_right || !outranks(old, c)) -> replaced_by[old] = replaced_by[old] | ONLY(c)
  :: else
  fi;
  promote(c, is_clock_right);
  has_called[c] = 0
}

#define counts_for(c, other) (BY(waiting_term_stops_nobody, !is_waiting(other)) && BY(yielded_term_stops_nobody, !has_yielded(other, c)))
#define may_tell(other, c) ((HAS(standby_tells) || is_primary(other)) && counts_for(c, other))

/* A running primary asks a URL of its replica-of. */
inline ask(c, other) {
  if
  :: outranks(other, c) && HAS(higher_term_stops) && may_tell(other, c) -> supersede(c, other)
  :: outranks(c, other) && HAS(start_yields) && is_waiting(c) && writes(other) -> demote(c, other)
  :: outranks(c, other) && HAS(higher_term_stops) && HAS(successor_tells) && writes(c) && writes(other) -> supersede(other, c)
  :: else
  fi;
  check(one_primary, !(writes(c) && writes(other) && are_truly_related(c, other)));
  check(no_older_term, !(writes(c) && outranks(other, c) && !is_waiting(other) && !has_yielded(other, c)))
}

#define is_heard(c, other) (IN(responding & names[c] & running, other) && c != other)
#define is_awaited(c, other) (IN(names[c], other) && !is_heard(c, other) && BY(only_standby_is_awaited, IN(disk[c].standbys, other)))
#define waits_too(c) (HAS(start_awaits_higher_term) && is_waiting(c))
#define is_ahead(c, other) (is_heard(c, other) && outranks(other, c) && (counts_for(c, other) || waits_too(other)))
#define is_rival(c, other) (is_heard(c, other) && writes(other) && are_related(c, other))
#define holds_back(c, other) \
  ((HAS(start_awaits_standby) && is_awaited(c, other)) || is_ahead(c, other) || (HAS(start_yields) && is_rival(c, other)))
#define may_begin(c) (!holds_back(c, 0) && !holds_back(c, 1) && !holds_back(c, 2))
#define meets_writer(c, other) (is_heard(c, other) && writes(other) && are_truly_related(c, other) && outranks(c, other))

/* One round of a primary that has started. Any of its partners may be silent. */
inline ask_all(c, responding) {
  if
  :: may_begin(c) ->
    check(start_stops_nobody, !meets_writer(c, 0) && !meets_writer(c, 1) && !meets_writer(c, 2));
    asking = asking & ~ONLY(c)
  :: else -> check(no_needless_wait, disk[c].had_standby || (names[c] & responding & running) != 0)
  fi
}

#define may_fence(c, source) (writes(source) && are_related(c, source) && !outranks(c, source))
#define may_follow(c, source) (disk[source].mode != Superseded && are_related(c, source))
#define may_happen (events < EVENTS)

proctype Cluster(byte c; byte a; byte b) {
  byte responding;
  do
  /* Applications. */
  :: d_step { writes(c) -> check(no_write_after_return, replaced_by[c] == 0) }

  /* All nodes stop, and start. */
  :: d_step { IN(running, c) ->
      running = running & ~ONLY(c);
      asking = asking & ~ONLY(c)
    }
  :: d_step { !IN(running, c) ->
      running = running | ONLY(c);
      asking = (is_primary(c) && names[c] != 0 && HAS(start_asks_partner) -> asking | ONLY(c) : asking)
    }
  :: atomic { is_waiting(c) ->
      if
      :: responding = 0
      :: responding = ONLY(a)
      :: responding = ONLY(b)
      :: responding = ONLY(a) | ONLY(b)
      fi;
      d_step {
        ask_all(c, responding);
        responding = 0
      }
    }
  :: d_step { is_primary(c) && both_run(c, a) && IN(names[c], a) -> ask(c, a) }
  :: d_step { is_primary(c) && both_run(c, b) && IN(names[c], b) -> ask(c, b) }

  /* A standby calls its source: it is recorded there, and copies the history. */
  :: d_step { disk[c].mode == Standby && both_run(c, disk[c].source) && may_follow(c, disk[c].source) ->
      if
      :: is_primary(disk[c].source) ->
        has_called[disk[c].source] = has_called[disk[c].source] | ONLY(c);
        disk[disk[c].source].had_standby = true;
        disk[disk[c].source].standbys = disk[disk[c].source].standbys | (HAS(standby_is_recorded) -> ONLY(c) : 0)
      :: else
      fi;
      if
      :: outranks(disk[c].source, c) -> assign_history(disk[c], disk[disk[c].source])
      :: else
      fi
    }

  /* The owner switches over, fails over, exercises, and copies again. */
  :: d_step { may_happen && disk[c].mode == Standby && both_run(c, disk[c].source) && may_fence(c, disk[c].source) ->
      assign_history(disk[c], disk[disk[c].source]);
      disk[disk[c].source].mode = Standby;
      disk[disk[c].source].source = c;
      promote(c, true);
      has_called[c] = ONLY(disk[c].source);
      disk[c].had_standby = true;
      disk[c].standbys = (HAS(switchover_records_standby) -> has_called[c] : 0)
    }
  :: d_step { may_happen && IN(running, c) && !writes(c) -> fail_over(c, disk[c].source, true) }
  :: d_step { may_happen && IN(running, c) && !is_primary(c) -> fail_over(c, disk[c].source, false) }
  :: d_step { may_happen && IN(running, c) && disk[c].mode == Standby ->
      promote(c, true);
      has_called[c] = 0;
      begin_lineage(c, detachment_begins_lineage)
    }
  :: d_step { disk[c].mode == Superseded && both_run(c, disk[c].source) && writes(disk[c].source) ->
      disk[c].mode = Standby;
      disk[c].known = 0;
      disk[c].known_term = 0;
      forget_promotion(c);
      assign_history(disk[c], disk[disk[c].source])
    }

  /* The cluster is restored from another one's backup, which may name a standby, into empty folders. */
  :: d_step { may_happen && !IN(running, c) ->
      assign_history(disk[c], disk[a]);
      promote(c, true);
      has_called[c] = 0;
      begin_lineage(c, restore_begins_lineage)
    }

  /* All its disks are copied, and go back to that copy. */
  :: d_step { may_happen && copied == CLUSTERS && is_primary(c) ->
      assign(copy, disk[c]);
      copied = c
    }
  :: d_step { may_happen && copied == c && !IN(running, c) ->
      events++;
      assign(disk[c], copy);
      forget_promotion(c);
      has_called[c] = has_called[c] & disk[c].standbys;
      replaced_by[c] = replaced_by[c] & disk[c].standbys
    }
  od
}

/* The first cluster is the primary. The third follows it or the second. Each names its source, and the first any of the others. */
init {
  atomic {
    disk[0].mode = Primary;
    disk[1].mode = Standby;
    disk[2].mode = Standby;
    disk[1].lineage = (HAS(standby_copies_history) -> 0 : 1);
    disk[2].lineage = (HAS(standby_copies_history) -> 0 : 2);
    if
    :: disk[2].source = 0
    :: disk[2].source = 1
    fi;
    if
    :: names[0] = 0
    :: names[0] = ONLY(1)
    :: names[0] = ONLY(1) | ONLY(2)
    fi;
    names[1] = ONLY(0);
    names[2] = ONLY(disk[2].source);
    run Cluster(0, 1, 2);
    run Cluster(1, 2, 0);
    run Cluster(2, 0, 1)
  }
}
