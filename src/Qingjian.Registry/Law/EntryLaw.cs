using Qingjian.Platform.Law;

namespace Qingjian.Registry.Law;

/// <summary>What files of sources hold today.</summary>
internal sealed class EntryLaw(IOptions<HouseOptions> house, TimeProvider clock)
{
    private readonly LawTable<EntryTable> tables = new(house.Value, "source-entries");

    public EntryTable Now => tables.On(BeijingTime.DayOf(clock.GetUtcNow())).Body;
}
