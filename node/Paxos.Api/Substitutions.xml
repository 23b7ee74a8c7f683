<!-- What is left out of every native program although code leads to it. -->
<linker>
  <assembly fullname="System.Text.RegularExpressions">
    <!-- The engine for RegexOptions.NonBacktracking, which no expression asks for. -->
    <type fullname="System.Text.RegularExpressions.Symbolic.SymbolicRegexRunnerFactory">
      <method body="remove"
        signature="System.Void .ctor(System.Text.RegularExpressions.RegexTree,System.Text.RegularExpressions.RegexOptions,System.TimeSpan)"
      />
    </type>
  </assembly>
</linker>
