/* Shared by the models. With -DWITHOUT=NAME a model lacks that rule, and with -DPROPERTY=NAME it asserts only that property. */
#ifndef WITHOUT
#define WITHOUT 0
#endif
#ifndef PROPERTY
#define PROPERTY 0
#endif

#define HAS(rule) (WITHOUT != rule)

/* A condition that only this rule demands. */
#define BY(rule, condition) (!HAS(rule) || (condition))

/* Small sets are bit masks. */
#define ONLY(member) (1 << (member))
#define IN(set, member) (((set) & ONLY(member)) != 0)

#define check(property, holds) \
  if \
  :: (PROPERTY == 0 || PROPERTY == property) && !(holds) -> \
    printf("%e is violated\n", property); \
    assert(false) \
  :: else \
  fi
