using System.Collections.Immutable;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Architecture;

/// <summary>The server turns a double into decimal digits through <see cref="DoubleDigits"/> only.</summary>
public sealed class DoubleConversionTests
{
    public static TheoryData<string> Projects => ProjectTests.Projects;

    [Theory]
    [MemberData(nameof(Projects))]
    public void No_project_takes_the_binary_value_of_a_double(string project) =>
        BinaryConversions(Assembly.Load($"Qingjian.{project}")).ShouldBeEmpty("use ToDecimal() or RoundTo()");

    [Fact]
    public void The_check_finds_the_cast_in_this_test()
    {
        var tenth = double.Parse("0.1", System.Globalization.CultureInfo.InvariantCulture);
        ((decimal)tenth).ShouldBeGreaterThan(0.1m);
        BinaryConversions(typeof(DoubleConversionTests).Assembly).ShouldContain("op_Explicit(Double)");
    }

    [Theory]
    [InlineData(0.1, "0.1")]
    [InlineData(0.1 + 0.2, "0.3")]
    [InlineData(855480.09, "855480.09")]
    [InlineData(-1e-5, "-0.00001")]
    [InlineData(-1.23456789012345e20, "-123456789012345000000")]
    public void A_double_gives_the_digits_that_it_stands_for(double number, string digits) => $"{number.ToDecimal()}".ShouldBe(digits);

    [Theory]
    [InlineData(double.NaN)]
    [InlineData(double.NegativeInfinity)]
    [InlineData(double.MinValue)]
    public void What_no_decimal_holds_is_refused_and_is_not_rounded(double number)
    {
        Should.Throw<OverflowException>(() => number.ToDecimal());
        number.RoundTo(2).ShouldBe(number);
    }

    [Theory]
    [InlineData(0.15, 1, 0.2)]
    [InlineData(0.45, 1, 0.4)]
    [InlineData(2.675, 2, 2.68)]
    [InlineData(109.9400004, 6, 109.94)]
    public void A_half_goes_to_the_even_digit(double number, int places, double rounded) => number.RoundTo(places).ShouldBe(rounded);

    // Each method that an assembly calls in another stands in its table of member references.
    private static List<string> BinaryConversions(Assembly assembly)
    {
        using var file = new PEReader(ImmutableArray.Create(File.ReadAllBytes(assembly.Location)));
        var metadata = file.GetMetadataReader();
        return
        [
            .. from handle in metadata.MemberReferences
            let member = metadata.GetMemberReference(handle)
            where member.Parent.Kind == HandleKind.TypeReference && member.GetKind() == MemberReferenceKind.Method
            let method = assembly.ManifestModule.ResolveMethod(System.Reflection.Metadata.Ecma335.MetadataTokens.GetToken(handle))!
            let parameters = method.GetParameters().Select(parameter => parameter.ParameterType.Name).ToArray()
            where
                (method.DeclaringType!.Name, method.Name, parameters)
                    is
                        ("Decimal", "op_Explicit" or ".ctor", ["Double" or "Single"])
                        or
                        ("Convert", "ToDecimal", ["Double" or "Single" or "Object", ..])
                        or
                        (_, "Round", ["Double" or "Single", "Int32", ..])
            select $"{method.Name}({string.Join(", ", parameters)})",
        ];
    }
}
