using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host.Tls;
using Qingjian.Monitoring.Ingestion.Gateway;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

public sealed class SettingCheckTests
{
    [Fact]
    public void A_value_out_of_range_is_refused_in_Chinese_under_the_name_of_its_setting()
    {
        Fault<MapOptions>("Map", "CacheMegabytes", "-1").ShouldBe("Map:CacheMegabytes 应在 0 到 16384 之间");
        Fault<StorageOptions>("Storage", "ReserveMegabytes", "1").ShouldBe("Storage:ReserveMegabytes 不能小于 16");
        Fault<StorageOptions>("Storage", "Folder", " ").ShouldBe("Storage:Folder 不能为空");
        Fault<HttpsOptions>("Https", "Address", "here").ShouldBe("Https:Address“here”不是 IP 地址");
    }

    [Fact]
    public void A_list_in_place_of_one_value_is_refused_and_so_is_the_reverse()
    {
        Fault<MapOptions>("Map", "Networks:0", "10.5.0.7").ShouldStartWith("Map:Networks 不能写成列表");
        Fault<MessageOptions>("Messages", "AnswerSeconds:0", "5").ShouldStartWith("Messages:AnswerSeconds 不能写成列表");
        Fault<GatewayOptions>("Gateway", "TrustedNetworks", "10.5.0.7").ShouldStartWith("Gateway:TrustedNetworks 应写成列表");
    }

    [Fact]
    public void No_module_binds_its_settings_past_the_check() =>
        Directory
            .EnumerateFiles(Path.Combine(HostFixture.Repository, "src"), "*.cs", SearchOption.AllDirectories)
            .Where(file => Regex.IsMatch(File.ReadAllText(file), @"\.BindConfiguration\(|\.(Bind|Configure<\w+>)\(\w+\.GetSection\("))
            .Select(Path.GetFileName)
            .ShouldBe(["SettingChecks.cs"]);

    private static string Fault<T>(string section, string key, string value)
        where T : class
    {
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new($"{section}:{key}", value)]).Build();
        using var services = new ServiceCollection()
            .AddSingleton<IConfiguration>(settings)
            .AddOptions<T>()
            .BindChecked(section)
            .Services.BuildServiceProvider();
        return Should.Throw<OptionsValidationException>(() => services.GetRequiredService<IOptions<T>>().Value).Failures.ShouldHaveSingleItem();
    }
}
