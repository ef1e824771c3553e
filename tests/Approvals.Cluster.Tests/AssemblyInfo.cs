[assembly: AssemblyTrait("Tier", "CI")]
