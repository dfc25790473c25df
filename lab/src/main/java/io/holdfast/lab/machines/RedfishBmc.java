package io.holdfast.lab.machines;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.holdfast.lab.system.Shell;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A BMC of the lab that speaks Redfish. It switches by the same chassis program as ipmi_sim. After its own restart it
 * is like OpenBMC with a host that hangs: the system is "Off" until the next reset, and only the chassis tells the
 * power.
 */
public final class RedfishBmc implements AutoCloseable {
    static final String SYSTEM = "/redfish/v1/Systems/Lab.1";
    private static final String RESET = SYSTEM + "/Actions/ComputerSystem.Reset";
    private static final String CHASSIS = "/redfish/v1/Chassis/Lab";
    private static final String MANAGER = "/redfish/v1/Managers/Lab";
    private static final String RESTART = MANAGER + "/Actions/Manager.Reset";
    private static final Pattern RESET_TYPE = Pattern.compile("\"ResetType\"\\s*:\\s*\"(On|ForceOff)\"");
    private static final String LOGIN = "Basic "
            + Base64.getEncoder()
                    .encodeToString((BmcSimulator.USER + ":" + BmcSimulator.PASSWORD).getBytes(StandardCharsets.UTF_8));

    private record Answer(int status, String json) {
        static Answer error(int status, String message) {
            return new Answer(status, "{'error':{'code':'Base.1.0.GeneralError','message':'" + message + "'}}");
        }
    }

    private final HttpsServer server;
    private final UUID machine;
    private final List<String> chassis;
    private volatile boolean restarted;

    /** @param folder gets its key */
    RedfishBmc(InetSocketAddress address, Path folder, UUID machine, List<String> chassis)
            throws IOException, GeneralSecurityException {
        this.machine = machine;
        this.chassis = chassis;
        server = HttpsServer.create(address, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(selfSigned(folder)));
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::serve);
        server.start();
    }

    /** @param arguments address, folder, number of the host, and the chassis program */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        UUID machine =
                UUID.fromString("a1234567-89ab-cdef-a123-456789abcd%02x".formatted(Integer.parseInt(arguments[2])));
        new RedfishBmc(
                new InetSocketAddress(arguments[0], 443),
                Path.of(arguments[1]),
                machine,
                List.of(arguments[3], arguments[2]));
        System.out.println(BmcSimulator.READY);
    }

    private static SSLContext selfSigned(Path folder) throws IOException, GeneralSecurityException {
        Shell.run("sh", "-ec", """
                cd "$0"
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=bmc -keyout key -out certificate
                openssl pkcs12 -export -inkey key -in certificate -passout pass:lab -out both
                """, folder.toString());
        char[] password = "lab".toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(folder.resolve("both").toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    int port() {
        return server.getAddress().getPort();
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            Answer answer = answer(exchange);
            byte[] body = answer.json().replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.getResponseHeaders().add("OData-Version", "4.0");
            // Java's server would close without saying so, and a client would lose its next request.
            if ("close".equalsIgnoreCase(exchange.getRequestHeaders().getFirst("Connection"))) {
                exchange.getResponseHeaders().add("Connection", "close");
            }
            exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
            if (body.length > 0) {
                exchange.getResponseBody().write(body);
            }
        }
    }

    private Answer answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath().replaceAll("/$", "");
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        boolean open = path.equals("/redfish") || path.equals("/redfish/v1");
        if (!open && !LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"bmc\"");
            return Answer.error(401, "Wrong user or password");
        }
        if (!exchange.getRequestMethod().equals("GET")) {
            return switch (path) {
                case RESET -> reset(body);
                case RESTART -> restart();
                default -> Answer.error(405, "Only the power can be changed, and the BMC restarted");
            };
        }
        String fields = fields(path);
        return fields.isEmpty()
                ? Answer.error(404, "No such resource")
                : new Answer(200, "{'@odata.id':'" + path + "'," + fields + "}");
    }

    private String fields(String path) {
        return switch (path) {
            case "/redfish" -> "'v1':'/redfish/v1/'";
            case "/redfish/v1" ->
                "'Id':'Root','Name':'Root','RedfishVersion':'1.6.0','Systems':%s,'Chassis':%s,'Managers':%s"
                        .formatted(
                                link("/redfish/v1/Systems"), link("/redfish/v1/Chassis"), link("/redfish/v1/Managers"));
            case "/redfish/v1/Managers" ->
                "'Name':'Managers','Members@odata.count':1,'Members':[" + link(MANAGER) + "]";
            case MANAGER -> """
                    'Id':'Lab','Name':'Lab BMC','ManagerType':'BMC','Actions':{'#Manager.Reset':
                      {'target':'%s','ResetType@Redfish.AllowableValues':['GracefulRestart']}}
                    """.formatted(RESTART);
            case "/redfish/v1/Systems" -> "'Name':'Systems','Members@odata.count':1,'Members':[" + link(SYSTEM) + "]";
            case "/redfish/v1/Chassis" -> "'Name':'Chassis','Members@odata.count':1,'Members':[" + link(CHASSIS) + "]";
            case SYSTEM -> """
                    'Id':'Lab.1','Name':'Lab host','SystemType':'Physical','UUID':'%s','PowerState':'%s',
                    'Boot':{'BootSourceOverrideEnabled':'Disabled'},
                    'Links':{'Chassis':[%s]},'Actions':{'#ComputerSystem.Reset':
                      {'target':'%s','ResetType@Redfish.AllowableValues':['On','ForceOff']}}
                    """.formatted(machine, !restarted && on() ? "On" : "Off", link(CHASSIS), RESET);
            case CHASSIS -> """
                    'Id':'Lab','Name':'Lab','ChassisType':'RackMount','PowerState':'%s','Power':%s,
                    'Links':{'ComputerSystems':[%s]}
                    """.formatted(on() ? "On" : "Off", link(CHASSIS + "/Power"), link(SYSTEM));
            case CHASSIS + "/Power" -> """
                    'Id':'Power','Name':'Power','PowerSupplies':[
                      {'MemberId':'0','Name':'PS1','Status':{'State':'Enabled','Health':'OK'}},
                      {'MemberId':'1','Name':'PS2','Status':{'State':'Absent'}}]
                    """;
            default -> "";
        };
    }

    private static String link(String path) {
        return "{'@odata.id':'" + path + "'}";
    }

    /** Like real ones, it refuses to do what is done already. */
    private Answer reset(String body) {
        Matcher type = RESET_TYPE.matcher(body);
        if (!type.find()) {
            return Answer.error(400, "ResetType must be On or ForceOff");
        }
        boolean wanted = type.group(1).equals("On");
        if (wanted == on()) {
            return Answer.error(409, "The server is in that state already");
        }
        chassis("set", "power", wanted ? "1" : "0");
        restarted = false;
        return new Answer(204, "");
    }

    private Answer restart() {
        restarted = true;
        return new Answer(204, "");
    }

    private boolean on() {
        return !chassis("get", "power").contains("power:0");
    }

    private String chassis(String... words) {
        return Shell.run(Stream.concat(chassis.stream(), Stream.of(words)).toArray(String[]::new));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
