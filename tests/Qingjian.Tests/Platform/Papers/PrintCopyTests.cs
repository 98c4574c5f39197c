using Qingjian.Platform.Documents.Papers.Issuing;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Papers;

public class PrintCopyTests
{
    [Theory]
    [InlineData("超过限值400\u00A0mg/m³，", "超过限值400mg/~m³~，")]
    [InlineData("（GB 4915-2013）", "（GB 4915-2013~）")]
    [InlineData("12月23日1时，超标0.5倍。", "12月23日1时，超标0.5倍。")]
    public void Nothing_is_left_at_which_LibreOffice_would_part_a_figure_from_its_unit_or_begin_a_line_with_a_comma(string set, string held) =>
        PrintCopy.PreventBreaks(set).Replace('\u2060', '~').ShouldBe(held);
}
