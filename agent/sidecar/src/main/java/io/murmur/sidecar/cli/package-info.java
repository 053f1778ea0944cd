/**
 * The command line. {@link io.murmur.sidecar.cli.Murmur} lists the commands, which have one package for each feature.
 * {@link io.murmur.sidecar.cli.admin.AgentCommand} runs an agent. Most others extend
 * {@link io.murmur.sidecar.cli.base.ApiCommand}, call a running agent's API, and print text or JSON.
 * {@link io.murmur.sidecar.cli.base.Failure} defines the exit codes.
 */
@NullMarked
package io.murmur.sidecar.cli;

import org.jspecify.annotations.NullMarked;
