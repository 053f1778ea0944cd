/** JMH benchmarks of the kernel: {@code mvn -T1 -Pbench -pl agent/protocol -am -Dbench=regex}. */
@NullMarked
package io.murmur.protocol.bench;

import org.jspecify.annotations.NullMarked;
