// .NET 10 ends its background GC thread after 20 idle seconds. The next full collection starts another, and does not wait for it: it
// usually stops the whole process instead, for about half a second per GiB of heap. No setting changes that, so the linker puts this wait
// behind the thread's creation. .NET 11 does not need it (dotnet/runtime#119383). If a name below changes, linking fails.
#include <stdbool.h>
#include <unistd.h>

// GCToEEInterface::CreateThread
#define CREATE_THREAD "_ZN15GCToEEInterface12CreateThreadEPFvPvES0_bPKc"

enum { POLL_MICROSECONDS = 50, POLLS_MAX = 2000 };

// WKS::gc_heap::bgc_thread, which the new thread sets.
extern void *background_thread __asm__("_ZN3WKS7gc_heap10bgc_threadE");

bool create_thread(void (*start)(void *), void *argument, bool is_background, const char *name) __asm__("__real_" CREATE_THREAD);
bool create_and_wait(void (*start)(void *), void *argument, bool is_background, const char *name) __asm__("__wrap_" CREATE_THREAD);

bool create_and_wait(void (*start)(void *), void *argument, bool is_background, const char *name)
{
    bool is_created = create_thread(start, argument, is_background, name);
    for (int poll = 0; is_created && is_background && poll < POLLS_MAX && !__atomic_load_n(&background_thread, __ATOMIC_ACQUIRE); poll++)
    {
        usleep(POLL_MICROSECONDS);
    }

    return is_created;
}
