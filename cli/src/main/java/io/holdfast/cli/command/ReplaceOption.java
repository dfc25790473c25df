package io.holdfast.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.client.ApiException;
import io.holdfast.cli.client.Problem;
import picocli.CommandLine.Option;

/** For commands that add something by its name. They replace nothing unless they are told to. */
public final class ReplaceOption {
    @Option(names = "--replace", description = "If the name is taken, replace what has it")
    private boolean replace;

    /** The body of the answer. */
    public String put(Session session, String path, JsonNode body) {
        if (replace) {
            return session.api().put(path, body);
        }
        try {
            return session.api().putNew(path, body);
        } catch (ApiException refused) {
            Problem problem = refused.problem();
            if (!problem.code().equals("name-taken")) {
                throw refused;
            }
            String remedy = session.words().of("replace.remedy");
            throw ApiException.refused(new Problem(
                    problem.status(), problem.title(), problem.detail(), problem.field(), remedy, problem.code()));
        }
    }
}
