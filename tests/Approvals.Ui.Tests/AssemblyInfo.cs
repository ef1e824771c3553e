[assembly: AssemblyTrait("Tier", "System")]
