package io.murmur.sidecar.run;

import io.murmur.config.Sockets;
import io.murmur.sidecar.os.transport.EventLoops;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * An event loop, and the thread that ticks features. Agents of one JVM may share them, because waking a thread costs
 * more than an idle agent's work.
 */
public final class AgentThreads {
    /** At most one for each processor and kind of sockets. Also guards {@link #agents}. */
    private static final List<AgentThreads> SHARED = new ArrayList<>();

    private final Sockets sockets;
    private final EventLoopGroup loop;
    private final List<Runnable> ticks = new CopyOnWriteArrayList<>();

    /** A platform thread, because each wake-up of a virtual one also wakes its scheduler's threads. */
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("murmur-watch").factory());

    private int agents;

    private AgentThreads(Sockets sockets) {
        this.sockets = sockets;
        this.loop = EventLoops.of(sockets, 1, "murmur-agent");
        // Ticks missed during a pause are skipped, because some features count them as time.
        var _ = ticker.scheduleWithFixedDelay(() -> ticks.forEach(Runnable::run), 1, 1, TimeUnit.SECONDS);
    }

    /** Returns threads for one agent alone. */
    static AgentThreads own(Sockets sockets) {
        AgentThreads threads = new AgentThreads(sockets);
        threads.agents = 1;
        return threads;
    }

    /** Returns new threads while there are spare processors, and otherwise those with the fewest agents. */
    public static AgentThreads shared(Sockets sockets) {
        synchronized (SHARED) {
            List<AgentThreads> running =
                    SHARED.stream().filter(each -> each.sockets == sockets).toList();
            if (running.size() < Runtime.getRuntime().availableProcessors()) {
                SHARED.add(own(sockets));
                return SHARED.getLast();
            }
            AgentThreads threads = Collections.min(running, Comparator.comparingInt(each -> each.agents));
            threads.agents++;
            return threads;
        }
    }

    EventLoop loop() {
        return loop.next();
    }

    /** Runs a task about once a second, which must not throw. */
    void addTick(Runnable task) {
        ticks.add(task);
    }

    void removeTick(Runnable task) {
        ticks.remove(task);
    }

    /** Ends one agent's use, and the threads if it was the last. */
    void release() {
        synchronized (SHARED) {
            if (--agents > 0) {
                return;
            }
            SHARED.remove(this);
        }
        ticker.shutdownNow();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
