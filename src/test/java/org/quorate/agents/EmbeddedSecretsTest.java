package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedSecretsTest {

    @ParameterizedTest
    @ValueSource(strings = {"-u report -pMARKER77", "-pMARKER77", "-uroot -p'MARKER'", "mysql -pmarker", "-u root -p4711marker",
            "vers=3.0,user=anna%MARKER,rw", "username=DOM/anna%marker", "-U anna%marker", "sshpass -p marker ssh db1",
            "-H bmc1 -U admin -P marker", "redis-cli -h db1 -a marker", "curl -u anna:marker http://db1/",
            "-H 'Authorization: Bearer marker'", "https://hooks.example.com/services/T0/B0/marker", "https://chat.example.com/hooks/marker",
            "https://api.example.com/bot123456:AAH7marker9x2Lq8Zr4k/send", "https://example.com/notify?a=1&sig=marker",
            "https://3f9a1marker7c2e8b4d0@events.example.com/1"})
    void isASecretAnywhereAndIsCutFromMessages(String value) {
        assertThat(SecretParameters.isSecret("options", value)).isTrue();
        assertThat(Disclosure.upToWithheld("params options=\"" + value + "\"")).containsAnyOf("(secret)", "(withheld)")
                .doesNotContainIgnoringCase("marker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-p 3306", "-p8080:80", "-u 1000:1000 -p80:80", "-port 80", "-pidfile=/run/a.pid", "-u mysql -p$PASSWORD",
            "-p/run/a.pid", "-u root -p", "--pid-file x", "user=anna", "usage=80%", "http://localhost/server-status?auto",
            "https://keystone.example.com:5000/v3", "qemu+ssh://node1/system", "https://monitor.example.com/api/v2/alerts",
            "admin@example.com", "/var/log/pacemaker-alerts.log", "10.0.0.9:162", "QUORATE-SECRET(hook1-value)", "%H:%M:%S.%06N"})
    void isNoSecret(String value) {
        assertThat(SecretParameters.isSecretOfAlert("value", value)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://push.example.com/Xy7k2Q", "0123456789abcdef0123456789abcdef"})
    void isASecretOnlyInAnAlert(String value) {
        assertThat(SecretParameters.isSecretOfAlert("value", value)).isTrue();
        assertThat(SecretParameters.isSecret("value", value)).isFalse();
    }
}
