package io.murmur.embedded;

import io.murmur.config.text.ControlCharacters;

/** An agent could not start. The message is one line that names the setting or file at fault. */
public final class StartException extends Exception {
    StartException(Exception cause) {
        super(ControlCharacters.escape(String.valueOf(cause.getMessage()).replace("\n", "; ")), cause);
    }
}
