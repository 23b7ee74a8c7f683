<!-- What is left out of the program although code leads to it. -->
<linker>
  <assembly fullname="Microsoft.AspNetCore.Http.Extensions">
    <!-- Readers of JSON that look at types as the program runs: the health server reads none. -->
    <type fullname="Microsoft.AspNetCore.Http.Json.JsonOptions">
      <method signature="System.Text.Json.Serialization.Metadata.IJsonTypeInfoResolver CreateDefaultTypeResolver()" body="remove" />
    </type>
  </assembly>
</linker>
