// Unreal's build defines NAME_API for each module. This file compiles only if the header neither uses nor changes it.
#define QUORATE_API 7
#include <quorate/quorate.h>

_Static_assert(QUORATE_API == 7, "the header has changed the program's macro");
