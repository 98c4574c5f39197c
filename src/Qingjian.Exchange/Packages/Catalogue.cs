using Qingjian.Exchange.Series;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Exchange.Packages;

/// <summary>The tables that the caller may export. A new dataset appears among them automatically.</summary>
internal sealed class Catalogue(
    IEnumerable<IDataset> datasets,
    Places places,
    SeriesReader reader,
    ISources sources,
    IDivisions divisions,
    CallerContext caller,
    TimeProvider clock
)
{
    public IEnumerable<IPackageTable> Tables =>
        [
            Values(ofOutlets: true, Cadence.Hour),
            Values(ofOutlets: true, Cadence.Day),
            Values(ofOutlets: true, Cadence.Minute),
            Values(ofOutlets: false, Cadence.Hour),
            Values(ofOutlets: false, Cadence.Sample),
            .. datasets.Where(dataset => caller.Current.May(dataset.Model.Needs)).Select(dataset => new DatasetTable(dataset, sources, divisions)),
        ];

    private ValueTable Values(bool ofOutlets, Cadence cadence) => new(ofOutlets, cadence, places, reader, clock);
}
