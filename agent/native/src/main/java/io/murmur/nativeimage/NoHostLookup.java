package io.murmur.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;

/** Ratis writes this name to its lock file. The original looks up the host, for 10 s if the name server is silent. */
@TargetClass(className = "com.oracle.svm.core.jdk.management.SubstrateRuntimeMXBean")
final class NoHostLookup {
    @Substitute
    public String getName() {
        return ProcessHandle.current().pid() + "@localhost";
    }
}
