package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsWithinValuesTest {

    @ParameterizedTest
    @ValueSource(strings = {"username=shop,password=S3CRET", "http://monitor:S3CRET@localhost/status", "-e DB_PASS=S3CRET",
            "-p 80:80 --env PGPASSWORD=S3CRET",
            "{\"user\": \"a\", \"password\": \"S3CRET\"}",
            "--user a --password S3CRET", "host=db password='S3CRET' dbname=x", "a:S3CRET@db1", "password=/S3CRET",
            "-e DB_PASS=$S3CRET"})
    void stands(String value) {
        assertThat(SecretParameters.isSecret("options", value)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw,credentials=/etc/cifs", "http://localhost:8080/status", "password_file=/x",
            "node1:vm-node1;node2:vm-node2", "//nas/shop", "bypass=1", "compass: north", "https://example.org/a@b",
            "password=QUORATE-SECRET(db)", "root@node1"})
    void doesNotStand(String value) {
        assertThat(SecretParameters.isSecret("options", value)).isFalse();
    }
}
