/* Runs before the executable's own code, and replaces GraalVM's advice to rebuild with advice that users can follow. */
#ifdef __x86_64__
#include <stdio.h>
#include <unistd.h>

__attribute__((constructor)) static void require_haswell(void) {
    __builtin_cpu_init();
    if (!(__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi") && __builtin_cpu_supports("bmi2")
          && __builtin_cpu_supports("fma") && __builtin_cpu_supports("aes") && __builtin_cpu_supports("pclmul"))) {
        fputs("murmur: the native executable needs a CPU with AVX2, BMI2, FMA, AES and CLMUL; use a package with a JVM\n", stderr);
        _exit(2);
    }
}
#endif
