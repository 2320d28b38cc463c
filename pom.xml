<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.quorate</groupId>
  <artifactId>quorate</artifactId>
  <version>0.8.0</version>
  <name>Quorate</name>
  <description>A topology designer for Pacemaker clusters</description>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
    <javafx.version>27.0.1.1</javafx.version>
    <!-- For Windows and macOS. Their jars of JavaFX 27 do not resolve; only those for Linux do. -->
    <javafx.other.version>26.0.2</javafx.other.version>
    <jackson.version>3.3.1</jackson.version>
    <ikonli.version>12.4.0</ikonli.version>
    <elk.version>0.12.1</elk.version>
    <openhtmltopdf.version>1.1.65</openhtmltopdf.version>
    <pdfbox.version>3.0.8</pdfbox.version>
    <!-- The project is fixed to JUnit 5. -->
    <junit.version>5.14.5</junit.version>
    <errorprone.version>2.54.0</errorprone.version>
    <!-- The disabled checks ask for another style, or report comparisons by identity that are intended. -->
    <errorprone.checks>-Xep:RemoveUnusedImports:WARN -Xep:WildcardImport:WARN -Xep:BadImport:OFF -Xep:ImmutableEnumChecker:OFF -Xep:MissingSummary:OFF -Xep:MixedMutabilityReturnType:OFF -Xep:OperatorPrecedence:OFF -Xep:ReferenceEquality:OFF -Xep:RethrowReflectiveOperationExceptionAsLinkageError:OFF -Xep:StringSplitter:OFF -XepOpt:UnusedMethod:ExemptingMethodAnnotations=org.testfx.framework.junit5.Start</errorprone.checks>
    <!-- JavaFX's own headless platform; for Xvfb: -Dglass="-Dprism.order=sw" -->
    <glass>-Dglass.platform=Headless -Dprism.order=sw</glass>
    <!-- A test that needs a real tool: "optional" skips it if the tool is missing, "required" fails it. -->
    <quorate.tools>optional</quorate.tools>
    <!-- the largest designs, a real cluster, a real display: .ci/run and .ci/full ask for these -->
    <quorate.excludedGroups>full,realcluster,xvfb,corpus</quorate.excludedGroups>
    <quorate.forks>2</quorate.forks>
    <!-- Tests run much code briefly. With less inlining and speculation, the optimising compiler pays for itself sooner. -->
    <jit.options>-XX:MaxInlineLevel=4 -XX:FreqInlineSize=60 -XX:InlineSmallCode=800 -XX:TypeProfileLevel=0 -XX:PerMethodTrapLimit=0 -XX:PerBytecodeTrapLimit=0 -XX:ReservedCodeCacheSize=400m</jit.options>
    <!-- only Linux has these huge pages -->
    <heap.options>-Xms2g -Xmx2g -XX:+UseSerialGC -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages</heap.options>
    <test.options>${glass} ${heap.options} ${jit.options} -Dquorate.tools=${quorate.tools} -Djqwik.database=target/jqwik-database-${surefire.forkNumber} -Djava.util.logging.config.file=${project.basedir}/src/test/resources/logging.properties --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow</test.options>
    <!-- "mvn test" runs the tests in this list; "mvn verify" then runs the others. See also the profiles. -->
    <quick.list>src/test/quick-tests.txt</quick.list>
    <quick.alsoIncluded/>
    <!-- in a run this short, the optimising compiler costs more than it saves -->
    <quick.options>-XX:TieredStopAtLevel=1</quick.options>
    <others.skip>${skipTests}</others.skip>
    <skipTests>false</skipTests>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <!-- AtlantaFX and ControlsFX name older JavaFX versions; ELK leaves Guava's version open -->
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version></dependency>
      <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><version>33.8.0-jre</version></dependency>
      <!-- ELK names the EMF of 2016; these belong to emf.common below. Only Eclipse itself needs OSGi. -->
      <dependency>
        <groupId>org.eclipse.emf</groupId><artifactId>org.eclipse.emf.ecore</artifactId><version>2.44.0</version>
        <exclusions><exclusion><groupId>org.eclipse.platform</groupId><artifactId>org.eclipse.osgi</artifactId></exclusion></exclusions>
      </dependency>
      <dependency><groupId>org.eclipse.emf</groupId><artifactId>org.eclipse.emf.ecore.xmi</artifactId><version>2.41.0</version></dependency>
      <dependency><groupId>org.apache.pdfbox</groupId><artifactId>xmpbox</artifactId><version>${pdfbox.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>1.0.1</version></dependency>
    <dependency><groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version></dependency>
    <dependency><groupId>org.controlsfx</groupId><artifactId>controlsfx</artifactId><version>11.2.7</version></dependency>
    <dependency><groupId>io.github.mkpaz</groupId><artifactId>atlantafx-base</artifactId><version>3.0.0</version></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-javafx</artifactId><version>${ikonli.version}</version></dependency>
    <dependency><groupId>org.kordamp.ikonli</groupId><artifactId>ikonli-materialdesign2-pack</artifactId><version>${ikonli.version}</version></dependency>
    <dependency><groupId>org.fxmisc.richtext</groupId><artifactId>richtextfx</artifactId><version>0.11.7</version></dependency>
    <dependency><groupId>org.fxmisc.flowless</groupId><artifactId>flowless</artifactId><version>0.7.4</version></dependency>
    <dependency><groupId>org.fxmisc.undo</groupId><artifactId>undofx</artifactId><version>2.1.1</version></dependency>
    <dependency>
      <!-- RichTextFX needs ReactFX 2, which has only milestones. -->
      <groupId>org.reactfx</groupId><artifactId>reactfx</artifactId><version>2.0-M6</version>
      <exclusions><exclusion><groupId>org.openjfx</groupId><artifactId>javafx-swing</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>org.jgrapht</groupId><artifactId>jgrapht-core</artifactId><version>1.5.3</version>
      <!-- for one measure of centrality -->
      <exclusions><exclusion><groupId>org.apfloat</groupId><artifactId>apfloat</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId><version>2.7</version></dependency>
    <dependency><groupId>jakarta.xml.bind</groupId><artifactId>jakarta.xml.bind-api</artifactId><version>4.0.6</version></dependency>
    <dependency><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId><version>4.0.10</version><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>1.28.0</version></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-csv</artifactId><version>1.14.1</version></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel</artifactId><version>0.20.4</version></dependency>
    <dependency><groupId>org.dhatim</groupId><artifactId>fastexcel-reader</artifactId><version>0.20.2</version></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>2.22.0</version></dependency>
    <!-- commons-compress reads xz with it -->
    <dependency><groupId>org.tukaani</groupId><artifactId>xz</artifactId><version>1.13</version><scope>runtime</scope></dependency>
    <dependency><groupId>io.github.openhtmltopdf</groupId><artifactId>openhtmltopdf-core</artifactId><version>${openhtmltopdf.version}</version></dependency>
    <dependency><groupId>io.github.openhtmltopdf</groupId><artifactId>openhtmltopdf-pdfbox</artifactId><version>${openhtmltopdf.version}</version></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>pdfbox</artifactId><version>${pdfbox.version}</version></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>pdfbox-io</artifactId><version>${pdfbox.version}</version></dependency>
    <dependency><groupId>org.apache.pdfbox</groupId><artifactId>fontbox</artifactId><version>${pdfbox.version}</version></dependency>
    <dependency><groupId>de.rototor.pdfbox</groupId><artifactId>graphics2d</artifactId><version>3.0.5</version></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>4.7.7</version></dependency>
    <dependency><groupId>org.eclipse.elk</groupId><artifactId>org.eclipse.elk.core</artifactId><version>${elk.version}</version></dependency>
    <dependency><groupId>org.eclipse.elk</groupId><artifactId>org.eclipse.elk.graph</artifactId><version>${elk.version}</version></dependency>
    <dependency><groupId>org.eclipse.elk</groupId><artifactId>org.eclipse.elk.alg.layered</artifactId><version>${elk.version}</version></dependency>
    <dependency><groupId>org.eclipse.emf</groupId><artifactId>org.eclipse.emf.common</artifactId><version>2.47.0</version></dependency>
    <!-- the layered layouter needs it at run time and does not say so -->
    <dependency><groupId>org.eclipse.xtext</groupId><artifactId>org.eclipse.xtext.xbase.lib</artifactId><version>2.45.0</version><scope>runtime</scope></dependency>

    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>3.27.7</version><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-core</artifactId><version>4.0.18</version><scope>test</scope></dependency>
    <dependency><groupId>org.testfx</groupId><artifactId>testfx-junit5</artifactId><version>4.0.18</version><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><version>1.5.1</version><scope>test</scope></dependency>
    <!-- From 1.10, jqwik restricts who may use it, and prints this into every test log. -->
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><version>1.9.3</version><scope>test</scope></dependency>
    <dependency><groupId>org.xmlunit</groupId><artifactId>xmlunit-assertj3</artifactId><version>2.14.1</version><scope>test</scope></dependency>
    <dependency><groupId>org.xmlunit</groupId><artifactId>xmlunit-core</artifactId><version>2.14.1</version><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><version>${jackson.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.networknt</groupId><artifactId>json-schema-validator</artifactId><version>3.0.9</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>quorate</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <!-- The start page and the File menu open these samples. -->
      <resource>
        <directory>samples</directory>
        <targetPath>samples</targetPath>
        <includes><include>*.yaml</include></includes>
        <excludes><exclude>three-nodes-by-hand.yaml</exclude></excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireMavenVersion><version>3.10</version></requireMavenVersion>
                <requireJavaVersion><version>${maven.compiler.release}</version></requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Reads the list of the files that Spotless and Error Prone leave out. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <id>old-files</id>
            <phase>pre-integration-test</phase>
            <goals><goal>bsh-property</goal></goals>
            <configuration>
              <properties>oldFiles,oldSources,oldTests</properties>
              <source>
                list = new File(project.getBasedir(), ".ci/old-files");
                oldFiles = java.nio.file.Files.readString(list.toPath()).trim().replaceAll("\\s+", ",");
                oldSources = oldFiles.replace("src/main/java/", "");
                oldTests = oldFiles.replace("src/test/java/", "");
              </source>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>3.12.0</version>
        <configuration><lineEndings>UNIX</lineEndings></configuration>
        <executions>
          <execution>
            <id>format</id>
            <phase>pre-integration-test</phase>
            <goals><goal>check</goal></goals>
            <configuration>
              <java>
                <excludes>${oldFiles}</excludes>
                <importOrder/>
                <eclipse><version>4.41</version><file>.ci/java-format.properties</file></eclipse>
                <replaceRegex>
                  <name>a space between the patterns of a case, which Eclipse omits</name>
                  <searchRegex>(\w _,)([A-Z])(?&lt;=^[\w., ]{1,160})</searchRegex>
                  <replacement>$1 $2</replacement>
                </replaceRegex>
                <forbidRegex>
                  <name>line length</name>
                  <searchRegex>^.{141}</searchRegex>
                  <lintDetail>This line is longer than 140 characters.</lintDetail>
                </forbidRegex>
              </java>
            </configuration>
          </execution>
          <!-- Spotless recommends "mvn spotless:apply". That call does not read the list of old files, so it only names the right one. -->
          <execution>
            <id>default-cli</id>
            <configuration>
              <pom>
                <forbidRegex>
                  <name>usage</name>
                  <searchRegex>\A.</searchRegex>
                  <lintDetail>To format the Java files, run: mvn -Pformat</lintDetail>
                </forbidRegex>
              </pom>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <version>3.5.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
        <configuration>
          <parameters>true</parameters>
          <compilerArgs>
            <arg>-Xlint:all,-processing,-serial,-requires-automatic</arg>
          </compilerArgs>
        </configuration>
        <!-- New files are compiled again for Error Prone. Unlike "compile", "testCompile" does not replace the project's artifact. -->
        <executions>
          <execution>
            <id>analyse-sources</id>
            <phase>pre-integration-test</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <compileSourceRoots>${project.build.sourceDirectory}</compileSourceRoots>
              <testExcludes>${oldSources}</testExcludes>
              <outputDirectory>${project.build.directory}/analysed-sources</outputDirectory>
              <fork>true</fork>
              <failOnWarning>true</failOnWarning>
              <proc>none</proc>
              <implicit>none</implicit>
              <compilerArgs>
                <arg>-J-XX:VMOptionsFile=.ci/error-prone.options</arg>
                <arg>-Xlint:all,-classfile,-processing,-serial,-try,-unchecked</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.checks} -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>0.14.4</version></path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
          <execution>
            <id>analyse-tests</id>
            <phase>pre-integration-test</phase>
            <goals><goal>testCompile</goal></goals>
            <configuration>
              <compileSourceRoots>${project.build.testSourceDirectory}</compileSourceRoots>
              <testExcludes>${oldTests}</testExcludes>
              <outputDirectory>${project.build.directory}/analysed-tests</outputDirectory>
              <fork>true</fork>
              <failOnWarning>true</failOnWarning>
              <proc>none</proc>
              <implicit>none</implicit>
              <compilerArgs>
                <arg>-J-XX:VMOptionsFile=.ci/error-prone.options</arg>
                <arg>-Xlint:all,-classfile,-processing,-serial,-try,-unchecked</arg>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-Xplugin:ErrorProne ${errorprone.checks}</arg>
              </compilerArgs>
              <annotationProcessorPaths>
                <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
              </annotationProcessorPaths>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <version>3.7.0</version>
        <configuration>
          <argLine>${test.options}</argLine>
          <forkCount>${quorate.forks}</forkCount>
          <runOrder>alphabetical</runOrder>
          <excludedGroups>${quorate.excludedGroups}</excludedGroups>
          <excludes><exclude>**/*$*</exclude></excludes>
        </configuration>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <argLine>${test.options} ${quick.options}</argLine>
              <includesFile>${quick.list}</includesFile>
              <includes><include>${quick.alsoIncluded}</include></includes>
            </configuration>
          </execution>
          <execution>
            <id>other-tests</id>
            <phase>integration-test</phase>
            <goals><goal>test</goal></goals>
            <configuration>
              <skipTests>${others.skip}</skipTests>
              <excludesFile>${quick.list}</excludesFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <version>3.5.1</version>
        <configuration>
          <archive><manifest><mainClass>org.quorate.Quorate</mainClass><addDefaultImplementationEntries>true</addDefaultImplementationEntries></manifest></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <failOnWarning>true</failOnWarning>
          <ignoreNonCompile>true</ignoreNonCompile>
          <!-- they come with the artifact that stands for them -->
          <ignoredUsedUndeclaredDependencies>org.openjfx,org.junit.jupiter,net.jqwik,com.tngtech.archunit,org.kordamp.ikonli:ikonli-core</ignoredUsedUndeclaredDependencies>
          <ignoredUnusedDeclaredDependencies>org.openjfx</ignoredUnusedDeclaredDependencies>
          <ignoredNonTestScopedDependencies>org.kordamp.ikonli:ikonli-core</ignoredNonTestScopedDependencies>
        </configuration>
        <executions>
          <execution>
            <id>libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <!-- a file that is already there may differ from Maven Central's -->
              <overWriteReleases>true</overWriteReleases>
              <silent>true</silent>
            </configuration>
          </execution>
          <execution>
            <id>declared-libraries</id>
            <phase>pre-integration-test</phase>
            <goals><goal>analyze-only</goal></goals>
          </execution>
          <!-- for remove_replaced_libraries in packaging/source-tree.bash -->
          <execution>
            <id>list-of-libraries</id>
            <phase>prepare-package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputFile>${project.build.directory}/lib.classpath</outputFile>
              <prefix>lib</prefix>
              <fileSeparator>/</fileSeparator>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
    <pluginManagement>
      <plugins>
        <!-- for packaging/sbom.bash -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>2.9.3</version>
          <configuration>
            <projectType>application</projectType>
            <outputFormat>json</outputFormat>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>

  <profiles>
    <profile>
      <id>format</id>
      <build><defaultGoal>build-helper:bsh-property@old-files spotless:apply@format</defaultGoal></build>
    </profile>
    <!-- Compiles only the edited files, and not the files that use them. Build without it after a signature or constant has changed. -->
    <profile>
      <id>edit</id>
      <properties><maven.compiler.useIncrementalCompilation>false</maven.compiler.useIncrementalCompilation></properties>
    </profile>
    <profile>
      <id>outside-linux</id>
      <activation><os><name>!Linux</name></os></activation>
      <properties><javafx.version>${javafx.other.version}</javafx.version></properties>
    </profile>
    <!-- JavaFX for another system, such as -Dquorate.platform=win. With JavaFX's own javafx.platform, Maven 3.10 omits its jars. -->
    <profile>
      <id>other-platform</id>
      <activation><property><name>quorate.platform</name></property></activation>
      <properties><javafx.version>${javafx.other.version}</javafx.version></properties>
      <dependencies>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${javafx.version}</version>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-base</artifactId><version>${javafx.version}</version>
          <classifier>${quorate.platform}</classifier>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-graphics</artifactId><version>${javafx.version}</version>
          <classifier>${quorate.platform}</classifier>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
        <dependency>
          <groupId>org.openjfx</groupId><artifactId>javafx-controls</artifactId><version>${javafx.version}</version>
          <classifier>${quorate.platform}</classifier>
          <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
        </dependency>
      </dependencies>
    </profile>
    <!-- Tests selected with -Dtest or -Dgroups run whatever their tier, and in one fork: they may share a display or a cluster. -->
    <profile>
      <id>tests-by-name</id>
      <activation><property><name>test</name></property></activation>
      <properties>
        <others.skip>true</others.skip>
        <quick.options/>
        <quorate.forks>1</quorate.forks>
      </properties>
    </profile>
    <profile>
      <id>tests-by-tag</id>
      <activation><property><name>groups</name></property></activation>
      <properties>
        <others.skip>true</others.skip>
        <quick.alsoIncluded>**/*Test.java</quick.alsoIncluded>
        <quick.options/>
        <quorate.forks>1</quorate.forks>
      </properties>
    </profile>
  </profiles>
</project>
