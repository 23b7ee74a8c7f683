<!-- What is left out of the operator and of paxosctl although code leads to it. -->
<linker>
  <assembly fullname="KubernetesClient">
    <!-- Generated readers and writers of all kinds of objects: each program generates those that it needs. -->
    <type fullname="k8s.SourceGenerationContext">
      <method signature="System.Void .cctor()" body="stub" />
    </type>
  </assembly>
</linker>
