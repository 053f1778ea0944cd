/**
 * The command line. {@link io.murmur.sidecar.cli.admin.AgentCommand} runs an agent. The other commands call the API of a running
 * agent through {@link io.murmur.sidecar.cli.base.Client}, and print tables for people or JSON for programs. The exit code is 0 for
 * success, 1 if the answer is no, 2 for a wrong use, and 3 if no agent answers.
 */
@NullMarked
package io.murmur.sidecar.cli;

import org.jspecify.annotations.NullMarked;
