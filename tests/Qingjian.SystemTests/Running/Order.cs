using Xunit.Sdk;
using Xunit.v3;

// Each test runs a whole program and loads it: one after the other.
[assembly: Parallelization(Mode = ParallelMode.None)]
