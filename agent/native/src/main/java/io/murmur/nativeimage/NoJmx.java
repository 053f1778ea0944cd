package io.murmur.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import java.util.function.Supplier;
import org.apache.ratis.util.JmxRegister;
import org.jspecify.annotations.Nullable;

/** Keeps Ratis from starting the MBean server, which needs much reflection, and to which nothing can connect. */
@TargetClass(JmxRegister.class)
final class NoJmx {
    @Substitute
    @Nullable
    String register(Object bean, Iterable<Supplier<String>> names) {
        return null;
    }

    @Substitute
    boolean unregister() {
        return false;
    }
}
