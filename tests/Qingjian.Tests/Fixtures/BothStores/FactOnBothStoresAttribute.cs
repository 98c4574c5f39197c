using Xunit;

namespace Qingjian.Tests.Fixtures.BothStores;

/// <summary>A test of what <see cref="AskingBoth"/> has found, which is skipped with the reason while that is off.</summary>
internal sealed class FactOnBothStoresAttribute : FactAttribute
{
    public FactOnBothStoresAttribute() => Skip = AskingBoth.IsOn ? null : "CI and the parts compare the stores, and so does QINGJIAN_BOTH_STORES=1 ./test.";
}
