package demo;

import io.murmur.program.Change;
import io.murmur.program.Context;
import io.murmur.program.Program;
import io.murmur.program.Settings;
import java.time.Duration;

/** Watches every key and runs a timer, but writes nothing. It measures what hosting a program costs. */
public final class Listener implements Program {
    private final Duration period;

    public Listener(Settings settings) {
        period = settings.duration("period", Duration.ofSeconds(1));
    }

    @Override
    public void onStart(Context agent) {
        agent.watch("");
        agent.every("tick", period);
    }

    @Override
    public void onTimer(Context agent, String name) {
        agent.count("ticks", 1);
    }

    @Override
    public void onEntry(Context agent, Change change) {
        agent.record("seconds until seen", agent.uptime().toMillis() / 1e3);
    }
}
