/* Runs before GraalVM's runtime, whose own errors for these cases give no advice that a user can follow. */
#include <dirent.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

static void refuse(const char *reason) {
    fprintf(stderr, "murmur: %s\n", reason);
    _exit(2);
}

static void require_cpu(void) {
#ifdef __x86_64__
    __builtin_cpu_init();
    if (!(__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi") && __builtin_cpu_supports("bmi2")
          && __builtin_cpu_supports("fma") && __builtin_cpu_supports("aes") && __builtin_cpu_supports("pclmul"))) {
        refuse("the native executable needs a CPU with AVX2, BMI2, FMA, AES and CLMUL; use a package with a JVM");
    }
#endif
}

/* The runtime reserves 32 GiB of addresses for the heap, whatever its size. */
static void require_address_space(void) {
    struct rlimit limit;
    if (getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur < (rlim_t) 34 << 30) {
        refuse("the native executable reserves 34 GiB of addresses, which `ulimit -v` forbids; raise it, or use a package with a JVM");
    }
}

static void require_working_directory(void) {
    char *directory = getcwd(NULL, 0);
    if (!directory) {
        refuse("the working directory does not exist");
    }
    free(directory);
}

/* Otherwise the next file or socket would get that number, and the output with it. Using these placeholders fails. */
static void fill_closed_streams(void) {
    for (int stream = 0; stream <= 2; stream++) {
        if (fcntl(stream, F_GETFD) == -1) {
            open("/dev/null", stream == 0 ? O_WRONLY : O_RDONLY);
        }
    }
}

/* The runtime raises the limit, and a command should get its caller's. */
static void save_open_files(void) {
    struct rlimit limit;
    char text[24];
    if (getrlimit(RLIMIT_NOFILE, &limit) == 0) {
        snprintf(text, sizeof text, "%llu", (unsigned long long) limit.rlim_cur);
        setenv("MURMUR_CALLER_OPEN_FILES", text, 0);
    }
}

/* The runtime opens files of its own, which a command should not get. */
static void save_descriptors(void) {
    char *text = NULL;
    size_t length;
    DIR *listed = opendir("/proc/self/fd");
    if (listed) {
        FILE *list = open_memstream(&text, &length);
        for (struct dirent *each; (each = readdir(listed));) {
            if (atoi(each->d_name) != dirfd(listed)) {
                fprintf(list, " %s ", each->d_name);
            }
        }
        fclose(list);
        closedir(listed);
        setenv("MURMUR_CALLER_DESCRIPTORS", text, 0);
        free(text);
    }
}

__attribute__((constructor)) static void start(void) {
    require_cpu();
    require_address_space();
    require_working_directory();
    fill_closed_streams();
    save_open_files();
    save_descriptors();
}
