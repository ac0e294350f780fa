"""Functions, procedures and triggers that databases keep, as PostgreSQL 16 and MySQL 8.0 run them."""

import pytest

from k8slab import Lab

POD = """
apiVersion: v1
kind: Pod
metadata: {name: db}
spec:
  containers:
  - {name: pg, image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: x}]}
  - {name: my, image: "mysql:8.0", env: [{name: MYSQL_ROOT_PASSWORD, value: x}, {name: MYSQL_DATABASE, value: shop}]}
"""
POSTGRES = """
CREATE TABLE users (id int PRIMARY KEY, n serial, email text, changed date DEFAULT '2020-01-01');
CREATE TABLE audit (op text, email text);
CREATE FUNCTION touch() RETURNS trigger AS $$
BEGIN
  NEW.changed = '2030-01-01';
  RETURN NEW;
END;
$$ LANGUAGE plpgsql;
CREATE TRIGGER touched BEFORE UPDATE ON users FOR EACH ROW EXECUTE FUNCTION touch();
CREATE FUNCTION noted() RETURNS trigger AS $body$
BEGIN
  IF TG_OP = 'DELETE' THEN
    INSERT INTO audit VALUES (TG_OP, OLD.email);
    RETURN OLD;
  END IF;
  INSERT INTO audit VALUES (TG_OP, NEW.email);
  RETURN NEW;
END;
$body$ LANGUAGE plpgsql;
CREATE TRIGGER noted AFTER INSERT OR UPDATE OR DELETE ON users FOR EACH ROW EXECUTE PROCEDURE noted();
CREATE FUNCTION add(a int, b int) RETURNS int AS $$ BEGIN RETURN a + b; END; $$ LANGUAGE plpgsql;
INSERT INTO users (id, email) VALUES (10, 'ann'), (20, 'bob');
UPDATE users SET email = 'eve' WHERE id = 10;
DELETE FROM users WHERE id = 20;
"""
MYSQL = """
CREATE TABLE t (id INT AUTO_INCREMENT PRIMARY KEY, v INT, g CHAR(1));
CREATE TABLE log (msg TEXT);
CREATE TRIGGER ins AFTER INSERT ON t FOR EACH ROW INSERT INTO log VALUES (CONCAT('new ', NEW.v));
DELIMITER //
CREATE PROCEDURE fill(IN n INT, OUT total INT)
BEGIN
  DECLARE i INT DEFAULT 1;
  WHILE i <= n DO
    INSERT INTO t (v, g) VALUES (i, IF(i % 2, 'a', 'b'));
    SET i = i + 1;
  END WHILE;
  SELECT COUNT(*) INTO total FROM t;
END //
CREATE FUNCTION doubled(x INT) RETURNS INT DETERMINISTIC
BEGIN
  RETURN x * 2;
END //
DELIMITER ;
CALL fill(3, @n);
"""


@pytest.fixture(scope="module")
def lab():
    lab = Lab(workers=1)
    lab.apply(POD, echo=False)
    lab.run(60)
    for container, client, text in (("pg", "psql -U postgres", POSTGRES), ("my", "mysql -px shop", MYSQL)):
        output = lab.kubectl(f"exec -i db -c {container} -- {client}", stdin=text, echo=False)
        assert output.exit_code == 0 and "ERROR" not in output.stderr, output.stderr
    return lab


@pytest.mark.parametrize(
    ("statement", "rows"),
    [
        ("SELECT id, n, email, changed FROM users", "10|1|eve|2030-01-01"),
        ("SELECT op, email FROM audit", "INSERT|ann\nINSERT|bob\nUPDATE|eve\nDELETE|bob"),
        ("SELECT add(1, 2)", "3"),
        ("SELECT unnest(ARRAY['a', 'b'])", "a\nb"),
        ("SELECT x FROM unnest(ARRAY[1, 2]) AS x WHERE x > 1", "2"),
        ("DO $$ DECLARE s int := 0; BEGIN FOR i IN 1..4 LOOP s := s + i; END LOOP; RAISE NOTICE 'sum %', s; END $$",
         "DO\nNOTICE:  sum 10"),
        ("DO $$ BEGIN RAISE EXCEPTION 'no %', 'way'; END $$", "ERROR:  no way"),
    ],
)  # fmt: skip
def test_postgresql(lab, statement, rows):
    output = lab.kubectl(["exec", "db", "-c", "pg", "--", "psql", "-U", "postgres", "-Atc", statement], echo=False)
    assert (output.stdout + output.stderr).replace("command terminated with exit code 1\n", "").strip() == rows


@pytest.mark.parametrize(
    ("statement", "rows"),
    [
        ("CALL fill(2, @n); SELECT @n", "5"),
        ("SELECT doubled(4)", "8"),
        ("SELECT msg FROM log LIMIT 3", "new 1\nnew 2\nnew 3"),
        ("SELECT g, SUM(1) FROM (SELECT 'a' AS g UNION ALL SELECT 'b') AS x GROUP BY g WITH ROLLUP",
         "a\t1\nb\t1\nNULL\t2"),
        ("SELECT COUNT(*) FROM mysql.slow_log", "0"),
    ],
)  # fmt: skip
def test_mysql(lab, statement, rows):
    command = ["exec", "db", "-c", "my", "--", "mysql", "-px", "shop", "-Ne", statement]
    assert lab.kubectl(command, echo=False).stdout.strip() == rows


@pytest.mark.parametrize(
    ("container", "copy", "asked", "answer"),
    [
        ("pg", "createdb -U postgres copy; pg_dump -U postgres postgres | psql -q -U postgres copy",
         "psql -U postgres copy -Atqc \"insert into users(id, email) values (7, 'x') returning n; select add(2, 2)\"",
         "3\n4"),
        ("my", "mysqladmin -px create copy; mysqldump -px --routines shop | mysql -px copy",
         "mysql -px copy -Ne 'insert into t(v) values (99); select max(msg) from log; select doubled(1)'",
         "new 99\n2"),
    ],
)  # fmt: skip
def test_dumps_have_them(lab, container, copy, asked, answer):
    lab.kubectl(["exec", "db", "-c", container, "--", "bash", "-c", copy], echo=False)
    assert lab.kubectl(f"exec db -c {container} -- {asked}", echo=False).stdout.strip() == answer
