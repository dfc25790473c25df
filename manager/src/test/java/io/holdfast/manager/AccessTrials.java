package io.holdfast.manager;

import java.nio.file.Files;

/** For {@link EveryCommandTest}: who may do what, who is told, and the manual. */
final class AccessTrials {
    private static final String PASSWORD = "another long one";

    private AccessTrials() {}

    static void add(Trials trials) {
        accounts(trials);
        providers(trials);
        receivers(trials);
        trials.then(
                typist -> Files.writeString(typist.folder.resolve("holdfast-mgmt1-20261222-020000.tar.gpg"), "sealed"));
        trials.type("backup list $here", "holdfast-mgmt1");
        trials.type("account idle-limit --console 15 --login 0", "15");
        trials.type("audit settings --retention-days 400", "400");
        trials.type("audit list --limit 1000", "anna");
        trials.type("audit verify");
        trials.type("audit export", "anna").verbatim();
        trials.type("help", "installing").verbatim();
        trials.type("help installing", "install.sh").verbatim();
    }

    private static void accounts(Trials trials) {
        trials.type("account add anna --role operator", "anna");
        trials.type("account link anna", "anna");
        trials.type("account set anna --role viewer", "anna");
        trials.type("account unlock anna", "anna");
        trials.type("account reset-second-factor anna", "anna");
        trials.type("account list", "anna");
        trials.type("account remove anna", "anna");
        trials.then(typist -> typist.manager()
                .post("/accounts", "{\"name\": \"bo\", \"roles\": [\"viewer\"], \"password\": \"" + PASSWORD + "\"}"));
        trials.type("login bo", "bo").reads(PASSWORD + "\r\n");
        trials.type("vm stop vm1").exits(4);
        trials.type("logout");
        trials.type("token add monitor --role viewer --days 30", "token-").untranslated();
        trials.type("token list", "monitor");
        trials.type("token remove monitor", "monitor");
    }

    private static void providers(Trials trials) {
        trials.then(typist -> {
            typist.variables.put("HOLDFAST_DIRECTORY_PASSWORD", RealDirectory.SECRET);
            typist.variables.put("HOLDFAST_OPENID_SECRET", OpenIdProvider.SECRET);
        });
        trials.type(
                "directory set --url $ldap --authority $pem/server.pem --base %s --bind-name %s --role 'operator=%s'"
                        .formatted(RealDirectory.BASE, RealDirectory.READER, RealDirectory.OPERATORS));
        trials.type("directory show", "$ldap", RealDirectory.OPERATORS);
        trials.type("directory find li.na", "Li Na");
        trials.type("directory remove");
        trials.type("openid set --issuer $issuer --client holdfast --role operator=ops");
        trials.type("openid show", "$issuer", "ops");
        trials.type("openid remove");
    }

    private static void receivers(Trials trials) {
        trials.type("notify webhook chat --url $web/hook", "chat");
        trials.type("notify test chat", "chat");
        trials.type("notify snmp noc --to 127.0.0.1:16200 --community the-community --traps", "noc");
        trials.type("notify list", "snmp://127.0.0.1:16200");
        trials.type("notify remove noc", "noc");
        trials.type(
                "notify mail admins --smtp $smtp --security none --from holdfast@example.com --to anna@example.com",
                "admins");
        trials.type("notify test admins", "admins");
        trials.type("notify list", "chat", "anna@example.com");
        trials.type("notify remove chat", "chat");
        trials.type("notify remove admins", "admins");
    }

    /** Comes last: from here on the manager speaks HTTPS. */
    static void certificates(Trials trials) {
        trials.then(typist -> typist.restartManager(stopped -> stopped.https = true));
        trials.type("certificate install --certificate $pem/server.pem --key $pem/server.key", "localhost");
        trials.type("certificate show", "localhost");
        trials.type("certificate remove");
        trials.type("certificate change-authority");
        trials.type("certificate authority", "Holdfast");
    }
}
