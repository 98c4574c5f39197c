namespace Qingjian.Matters.Contract;

/// <summary>Implemented by the equipment module: checks whether calibrations were valid. It is called each time a record is read, because a sealed record is
/// never changed.</summary>
public interface IInstruments
{
    /// <summary>Those of the values that name a registered instrument whose calibration did not hold on the day of measuring.</summary>
    Task<IReadOnlyList<UnfitValue>> FindUnfit(IReadOnlyList<MeasuredValue> values, CancellationToken ct);
}

/// <summary>The values measured on site. Scoped to the caller.</summary>
public interface IMeasuredValues
{
    /// <summary>All values of the records that were begun in these Beijing days; newest first.</summary>
    Task<IReadOnlyList<MeasuredValue>> ListBetween(DateOnly from, DateOnly to, CancellationToken ct);
}

/// <summary>A value as the record of an inspection has it.</summary>
/// <param name="Target">Who was inspected.</param>
/// <param name="Words">Point, item, value and unit.</param>
/// <param name="Instrument">What the officer wrote of instrument and method.</param>
public sealed record MeasuredValue(string RecordId, string RecordNumber, string Division, string Target, string Words, string Instrument, DateTimeOffset At);

/// <summary>A value on which no finding may rest.</summary>
/// <param name="Why">In Chinese.</param>
/// <param name="Path">Page of the instrument; null where the caller may not open it.</param>
public sealed record UnfitValue(MeasuredValue Value, string InstrumentNumber, string Why, string? Path);
