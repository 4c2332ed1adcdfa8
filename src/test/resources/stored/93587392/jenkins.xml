<stored>
  <of file="grey-release/bxanby7gv7pnm7bw.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>bxanby7gv7pnm7bw</id>
      <run>bluegreen-holds#1</run>
      <step>blueGreen</step>
      <app>a1</app>
      <namespace>shop</namespace>
      <asked>{"app":"a1","clusters":["gd9-a"],"hold":"24h","image":"harbor.test.example/shop/a1:2.0","namespace":"shop","traffic":{"match":{"header":"X-Canary: yes"}}}</asked>
      <arguments>{"app":"a1","clusters":["gd9-a"],"hold":"24h","image":"harbor.test.example/shop/a1:2.0","namespace":"shop","traffic":{"match":{"header":"X-Canary: yes"}}}</arguments>
      <begun>2026-12-26T05:44:18.034052943Z</begun>
      <release>ia6ho</release>
      <known>true</known>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="grey-release/xycrprqeilx5mr1q.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>xycrprqeilx5mr1q</id>
      <run>traffic-waits#1</run>
      <step>canaryBatch</step>
      <app>cart</app>
      <namespace>shop</namespace>
      <asked>{"app":"cart","batches":[1,4,"rest"],"clusters":["gd9-a","gd9-b"],"image":"harbor.test.example/shop/cart:2.0","namespace":"shop","soak":"1s","traffic":{"weights":[0.5,20,100],"match":{"header":"X-Canary: yes"}}}</asked>
      <arguments>{"app":"cart","batches":[1,4,"rest"],"clusters":["gd9-a","gd9-b"],"image":"harbor.test.example/shop/cart:2.0","namespace":"shop","soak":"1s","traffic":{"weights":[0.5,20,100],"match":{"header":"X-Canary: yes"}}}</arguments>
      <begun>2026-12-26T05:44:18.227761138Z</begun>
      <release>gtu5c</release>
      <known>true</known>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="io.jenkins.plugins.greyrelease.jenkins.config.ApprovedRestrictions.xml">
    <io.jenkins.plugins.greyrelease.jenkins.config.ApprovedRestrictions plugin="grey-release@0.1.0-SNAPSHOT">
      <hashes>
        <entry>
          <string>team</string>
          <string>8b68cf30b8b0c0e4b743149573489238020bc1f21d3210a44c1be787602aba4c</string>
        </entry>
      </hashes>
      <begun>true</begun>
    </io.jenkins.plugins.greyrelease.jenkins.config.ApprovedRestrictions>
  </of>
  <of file="io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration.xml">
    <io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration plugin="grey-release@0.1.0-SNAPSHOT">
      <entries>
        <clusters>
          <io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
            <name>gd9-a</name>
            <idc>gd9</idc>
            <labels>stage=prod, tier=1</labels>
            <namespaces>
              <string>shop</string>
            </namespaces>
            <server>http://127.0.0.1:43650/gd9-a</server>
            <credentialsId>sim-token</credentialsId>
            <inCluster>false</inCluster>
          </io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
          <io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
            <name>gd9-b</name>
            <idc>gd9</idc>
            <labels>stage=prod</labels>
            <server>http://127.0.0.1:43650/gd9-b</server>
            <credentialsId>sim-token</credentialsId>
            <inCluster>false</inCluster>
          </io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
          <io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
            <name>nh-a</name>
            <idc>nh</idc>
            <labels>stage=prod</labels>
            <server>http://127.0.0.1:43650/nh-a</server>
            <credentialsId>sim-token</credentialsId>
            <inCluster>false</inCluster>
          </io.jenkins.plugins.greyrelease.jenkins.config.ClusterEntry>
        </clusters>
        <gitlab>
          <url>http://127.0.0.1:43651/gitlab</url>
          <credentialsId>sim-token</credentialsId>
          <publicComments>false</publicComments>
        </gitlab>
        <prometheus>
          <url>http://127.0.0.1:43651/prom-CLUSTER</url>
          <publicComments>false</publicComments>
        </prometheus>
        <onlyRestrictedFolders>false</onlyRestrictedFolders>
      </entries>
    </io.jenkins.plugins.greyrelease.jenkins.config.GreyReleaseConfiguration>
  </of>
  <of file="jobs/bluegreen-service/builds/1/grey-release/f43mbyi4iqirc4de.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>f43mbyi4iqirc4de</id>
      <run>bluegreen-service#1</run>
      <step>blueGreen</step>
      <app>search</app>
      <namespace>shop</namespace>
      <asked>{"app":"search","clusters":["gd9-a"],"hold":"5s","image":"harbor.test.example/shop/search:2.0","namespace":"shop"}</asked>
      <arguments>{"app":"search","clusters":["gd9-a"],"hold":"5s","image":"harbor.test.example/shop/search:2.0","namespace":"shop"}</arguments>
      <begun>2026-12-26T05:44:20.608516801Z</begun>
      <release>b9ro2</release>
      <known>true</known>
      <ended>2026-12-26T05:45:37.268273874Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"b9ro2","outcome":"released","image":"harbor.test.example/shop/search:2.0","plan":"6cf93b5581859eac3ada4d4d4e7c16307835328d2c692c549b94e6ac28271bb4","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":6,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/capacity-gitlab/builds/1/grey-release/v2plkex4l1i5h242.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>v2plkex4l1i5h242</id>
      <run>capacity-gitlab#1</run>
      <step>canaryBatch</step>
      <app>a9</app>
      <namespace>shop</namespace>
      <asked>{"app":"a9","namespace":"shop","clusters":["gd9-a"],"batches":[1,"rest"],"patch":{"capacityAdvice":{"apply":"shop/a9","clusters":["gd9-a"]}}}</asked>
      <arguments>{"app":"a9","namespace":"shop","clusters":["gd9-a"],"batches":[1,"rest"],"patch":{"capacityAdvice":{"apply":"shop/a9","clusters":["gd9-a"]}}}</arguments>
      <notes>{"advised":"{\"spec\":{\"template\":{\"spec\":{\"containers\":[{\"resources\":{\"requests\":{\"cpu\":\"30m\",\"memory\":\"37Mi\"}},\"name\":\"a9\"}]}}}}"}</notes>
      <begun>2026-12-26T05:44:44.752840020Z</begun>
      <release>xrlvs</release>
      <known>true</known>
      <ended>2026-12-26T05:45:07.434424610Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"xrlvs","outcome":"released","image":"harbor.test.example/shop/a9:1.0","plan":"dcee12aad9ff1acef20469d94c8dbb88152b0ea55942ea6141f91e2ac97edaaa","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/config-patch/builds/1/grey-release/qk8r5qe2hjt4abfo.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>qk8r5qe2hjt4abfo</id>
      <run>config-patch#1</run>
      <step>canaryBatch</step>
      <app>a3</app>
      <namespace>shop</namespace>
      <asked>{"app":"a3","batches":[1,"rest"],"clusters":["gd9-a"],"config":{"from":"conf","mountPath":"/etc/a"},"namespace":"shop","patch":{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}},"soak":"1s"}</asked>
      <arguments>{"app":"a3","batches":[1,"rest"],"clusters":["gd9-a"],"config":{"from":"conf","mountPath":"/etc/a"},"namespace":"shop","patch":{"spec":{"template":{"spec":{"terminationGracePeriodSeconds":60}}}},"soak":"1s"}</arguments>
      <begun>2026-12-26T05:44:30.081122262Z</begun>
      <release>xw6yh</release>
      <known>true</known>
      <ended>2026-12-26T05:44:49.018628564Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"xw6yh","outcome":"released","image":"harbor.test.example/shop/a3:1.0","plan":"96ff0264d4ff6ec46e91211e9f3f1b67fcc2fe617c765331ab49e1860166aff2","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/freestyle/builds/1/grey-release/i7odnqaqhe9x3zec.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>i7odnqaqhe9x3zec</id>
      <run>freestyle#1</run>
      <step>canaryBatch</step>
      <app>a6</app>
      <namespace>shop</namespace>
      <asked>{"app":"a6","image":"harbor.test.example/shop/a6:6.1","namespace":"shop","clusters":["nh-a"],"batches":[1,"rest"],"soak":"1s","traffic":"weights=10 100; match=header X-Canary: yes"}</asked>
      <arguments>{"app":"a6","image":"harbor.test.example/shop/a6:6.1","namespace":"shop","clusters":["nh-a"],"batches":[1,"rest"],"soak":"1s","traffic":"weights=10 100; match=header X-Canary: yes"}</arguments>
      <begun>2026-12-26T05:44:46.885212931Z</begun>
      <release>zv8xs</release>
      <known>true</known>
      <ended>2026-12-26T05:45:53.874534207Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"zv8xs","outcome":"released","image":"harbor.test.example/shop/a6:6.1","plan":"07fb7e3904c6caf744f10ff4ac1b865999534269a7b956d8d985cc61d5038c14","reason":"","clusters":[{"cluster":"nh-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/freestyle/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.freestyle.CanaryBatchBuilder plugin="grey-release@0.1.0-SNAPSHOT">
      <step>
        <arguments class="linked-hash-map">
          <entry>
            <string>app</string>
            <string>a6</string>
          </entry>
          <entry>
            <string>image</string>
            <string>harbor.test.example/shop/a6:6.${BUILD_NUMBER}</string>
          </entry>
          <entry>
            <string>namespace</string>
            <string>shop</string>
          </entry>
          <entry>
            <string>clusters</string>
            <list>
              <string>nh-a</string>
            </list>
          </entry>
          <entry>
            <string>batches</string>
            <list>
              <int>1</int>
              <string>rest</string>
            </list>
          </entry>
          <entry>
            <string>soak</string>
            <string>1s</string>
          </entry>
          <entry>
            <string>traffic</string>
            <string>weights=10 100; match=header X-Canary: yes</string>
          </entry>
        </arguments>
      </step>
    </io.jenkins.plugins.greyrelease.jenkins.freestyle.CanaryBatchBuilder>
  </of>
  <of file="jobs/freestyle/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.freestyle.IsolatePodBuilder plugin="grey-release@0.1.0-SNAPSHOT">
      <step>
        <arguments class="linked-hash-map">
          <entry>
            <string>app</string>
            <string>a2</string>
          </entry>
          <entry>
            <string>pod</string>
            <string>worst</string>
          </entry>
          <entry>
            <string>namespace</string>
            <string>shop</string>
          </entry>
          <entry>
            <string>clusters</string>
            <list>
              <string>nh-a</string>
            </list>
          </entry>
        </arguments>
      </step>
    </io.jenkins.plugins.greyrelease.jenkins.freestyle.IsolatePodBuilder>
  </of>
  <of file="jobs/freestyle/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.freestyle.NodeLabelsBuilder plugin="grey-release@0.1.0-SNAPSHOT">
      <step>
        <arguments class="linked-hash-map">
          <entry>
            <string>file</string>
            <string>nodes.csv</string>
          </entry>
          <entry>
            <string>columns</string>
            <list>
              <string>rack=topology.example/rack</string>
            </list>
          </entry>
        </arguments>
      </step>
    </io.jenkins.plugins.greyrelease.jenkins.freestyle.NodeLabelsBuilder>
  </of>
  <of file="jobs/freestyle/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.freestyle.CapacityAdviceBuilder plugin="grey-release@0.1.0-SNAPSHOT">
      <step>
        <arguments class="linked-hash-map">
          <entry>
            <string>namespace</string>
            <string>shop</string>
          </entry>
          <entry>
            <string>report</string>
            <list>
              <string>capacity.html</string>
            </list>
          </entry>
        </arguments>
      </step>
    </io.jenkins.plugins.greyrelease.jenkins.freestyle.CapacityAdviceBuilder>
  </of>
  <of file="jobs/freestyle/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.freestyle.GitlabReportBuilder plugin="grey-release@0.1.0-SNAPSHOT">
      <step>
        <arguments class="linked-hash-map">
          <entry>
            <string>project</string>
            <string>shop/a6</string>
          </entry>
          <entry>
            <string>commit</string>
            <string>main</string>
          </entry>
        </arguments>
      </step>
    </io.jenkins.plugins.greyrelease.jenkins.freestyle.GitlabReportBuilder>
  </of>
  <of file="jobs/log-gate/builds/1/grey-release/knw3st39j6te2ez5.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>knw3st39j6te2ez5</id>
      <run>log-gate#1</run>
      <step>canaryBatch</step>
      <app>a5</app>
      <namespace>shop</namespace>
      <asked>{"app":"a5","batches":[1,"rest"],"clusters":["gd9-a"],"image":"harbor.test.example/shop/a5:2.0","namespace":"shop","soak":"1s"}</asked>
      <arguments>{"app":"a5","batches":[1,"rest"],"clusters":["gd9-a"],"image":"harbor.test.example/shop/a5:2.0","namespace":"shop","soak":"1s"}</arguments>
      <begun>2026-12-26T05:44:35.208918733Z</begun>
      <release>hli4z</release>
      <known>true</known>
      <ended>2026-12-26T05:47:00.532622991Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"hli4z","outcome":"released","image":"harbor.test.example/shop/a5:2.0","plan":"48ef949f0c994da5109769131dd9d063ddfe9e10ade5a5be2fff1a0163b9c3fb","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/nodes/builds/1/grey-release/pbv60z0cpcotmedx.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>pbv60z0cpcotmedx</id>
      <run>nodes#1</run>
      <step>canaryBatch</step>
      <app>a8</app>
      <namespace>shop</namespace>
      <asked>{"app":"a8","namespace":"shop","clusters":["gd9-a"],"batches":[1,"rest"],"patch":{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"ScheduleAnyway","labelSelector":{},"matchLabelKeys":["pod-template-hash"]}]}}}}}</asked>
      <arguments>{"app":"a8","namespace":"shop","clusters":["gd9-a"],"batches":[1,"rest"],"patch":{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"ScheduleAnyway","labelSelector":{},"matchLabelKeys":["pod-template-hash"]}]}}}}}</arguments>
      <begun>2026-12-26T05:44:43.335965816Z</begun>
      <release>mkfjz</release>
      <known>true</known>
      <ended>2026-12-26T05:44:58.482521278Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"mkfjz","outcome":"released","image":"harbor.test.example/shop/a8:1.0","plan":"d5ccc6897ef9cea5cb8dcd4aa7759eb7074f701f4ec28227424b1705898511d7","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/shift/builds/1/grey-release/xhew7e3lxchq1npx.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>xhew7e3lxchq1npx</id>
      <run>shift#1</run>
      <step>canaryBatch</step>
      <app>a2</app>
      <namespace>shop</namespace>
      <asked>{"app":"a2","batches":[1,"rest"],"clusters":["gd9-a"],"image":"harbor.test.example/shop/a2:2.0","namespace":"shop","soak":"1s","traffic":{"weights":[1,100]}}</asked>
      <arguments>{"app":"a2","batches":[1,"rest"],"clusters":["gd9-a"],"image":"harbor.test.example/shop/a2:2.0","namespace":"shop","soak":"1s","traffic":{"weights":[1,100]}}</arguments>
      <begun>2026-12-26T05:44:25.625622482Z</begun>
      <release>jd0l3</release>
      <known>true</known>
      <ended>2026-12-26T05:45:51.248238010Z</ended>
      <status>SUCCESS</status>
      <message />
      <result>{"release":"jd0l3","outcome":"released","image":"harbor.test.example/shop/a2:2.0","plan":"b5f1b7a8fcd27ead46f50f708d9bd464307c3dad15ef2c9080547283bd8b7b3f","reason":"","clusters":[{"cluster":"gd9-a","ended":"new","pods":4,"reason":""}]}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/team/config.xml">
    <io.jenkins.plugins.greyrelease.jenkins.config.ReleaseRestriction>
      <rules>
        <io.jenkins.plugins.greyrelease.jenkins.config.ReleaseRule>
          <clusters>gd9-b</clusters>
          <namespaces>shop</namespaces>
        </io.jenkins.plugins.greyrelease.jenkins.config.ReleaseRule>
      </rules>
    </io.jenkins.plugins.greyrelease.jenkins.config.ReleaseRestriction>
  </of>
  <of file="jobs/team/jobs/a1/builds/1/grey-release/nyg2iimfgttdovs0.xml">
    <io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking plugin="grey-release@0.1.0-SNAPSHOT">
      <id>nyg2iimfgttdovs0</id>
      <run>team/a1#1</run>
      <step>canaryBatch</step>
      <app>a1</app>
      <namespace>shop</namespace>
      <asked>{"app":"a1","batches":[1,"rest"],"clusters":["gd9-b"],"image":"harbor.test.example/shop/a1:2.0","namespace":"shop","soak":"1s"}</asked>
      <arguments>{"app":"a1","batches":[1,"rest"],"clusters":["gd9-b"],"image":"harbor.test.example/shop/a1:2.0","namespace":"shop","soak":"1s"}</arguments>
      <begun>2026-12-26T05:44:50.968289760Z</begun>
      <known>true</known>
      <ended>2026-12-26T05:44:50.974490589Z</ended>
      <status>REFUSED</status>
      <message>the restriction of folder 'team' was not saved by an administrator; until an administrator looks at it under Manage Jenkins, nothing is allowed</message>
      <result>{}</result>
    </io.jenkins.plugins.greyrelease.jenkins.release.SavedUndertaking>
  </of>
  <of file="jobs/traffic-waits/builds/1/build.xml">
    <io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsAction plugin="grey-release@0.1.0-SNAPSHOT">
      <records class="linked-hash-map">
        <entry>
          <string>Approval7</string>
          <string>{"id":"Approval7","message":"Go on at 20 %?","asked":"2026-12-26T05:45:24.779258973Z","rules":{"approvers":["alice","bob"],"quorum":2,"separateDuties":false,"commentNeeded":false,"delegates":{}},"ballot":{"release":"gtu5c","app":"cart","plan":"f210062ba70ea128335470fa86a2be4679aa2e398abb6c33e80b89089b59b670","image":"harbor.test.example/shop/cart:2.0","batch":"2/3","cluster":"gd9-a"},"shown":{},"votes":[{"person":"alice","yes":true,"at":"2026-12-26T05:48:03.971524119Z","comment":"","from":"REST","ballot":{"release":"gtu5c","app":"cart","plan":"f210062ba70ea128335470fa86a2be4679aa2e398abb6c33e80b89089b59b670","image":"harbor.test.example/shop/cart:2.0","batch":"2/3","cluster":"gd9-a"}}],"notes":[{"at":"2026-12-26T05:48:03.971524119Z","text":"alice said yes (REST): 1 of 2"}],"outcome":{"name":"open","text":"1 of 2","yes":1,"quorum":2}}</string>
        </entry>
      </records>
    </io.jenkins.plugins.greyrelease.jenkins.approval.ApprovalsAction>
  </of>
</stored>
