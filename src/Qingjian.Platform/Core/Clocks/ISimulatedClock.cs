namespace Qingjian.Platform.Core.Clocks;

/// <summary>A <see cref="TimeProvider"/> of a test or a benchmark, whose jumps stand for time that passes. The program itself has none.</summary>
public interface ISimulatedClock
{
    /// <summary>False while it stands for the clock of a machine, which may be wrong.</summary>
    bool IsSimulated { get; }
}
