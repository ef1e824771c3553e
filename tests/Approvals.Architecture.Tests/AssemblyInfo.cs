[assembly: AssemblyTrait("Tier", "Lint")]
