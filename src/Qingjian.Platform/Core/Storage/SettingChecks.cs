using System.Collections;
using System.ComponentModel.DataAnnotations;
using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Reads a section of the settings and checks its shape and annotations, with messages in Chinese that name the setting.</summary>
public static class SettingChecks
{
    /// <summary>Binds the options to a section, and has them checked when they are first read.</summary>
    public static OptionsBuilder<T> BindChecked<T>(this OptionsBuilder<T> options, string section)
        where T : class
    {
        options.BindConfiguration(section);
        options.Services.AddSingleton<IValidateOptions<T>>(all => new SectionValidator<T>(all.GetRequiredService<IConfiguration>().GetSection(section)));
        return options;
    }

    private static string DescribeFault(string key, ValidationAttribute rule) =>
        rule.ErrorMessage
        ?? rule switch
        {
            RangeAttribute { Maximum: int.MaxValue } range => $"{key} 不能小于 {range.Minimum}",
            RangeAttribute range => $"{key} 应在 {range.Minimum} 到 {range.Maximum} 之间",
            RequiredAttribute => $"{key} 不能为空",
            _ => $"{key} 的值无效，请对照运维手册改正",
        };

    // The binder passes over a list that stands in place of one value, and the reverse, so the default would stay in force unnoticed.
    private static string? DescribeWrongShape(IConfigurationSection setting, Type type)
    {
        if (type == typeof(string) || type.IsValueType)
            return setting.GetChildren().Any() ? $"{setting.Path} 不能写成列表。如有多项，请写在同一对引号内，用英文逗号隔开" : null;
        return type.IsAssignableTo(typeof(IEnumerable)) && setting.Value is { Length: > 0 } ? $"{setting.Path} 应写成列表，请对照运维手册改正" : null;
    }

    private sealed class SectionValidator<T>(IConfigurationSection section) : IValidateOptions<T>
        where T : class
    {
        public ValidateOptionsResult Validate(string? name, T options)
        {
            List<string> faults =
            [
                .. typeof(T).GetProperties().Select(each => DescribeWrongShape(section.GetSection(each.Name), each.PropertyType)).OfType<string>(),
                .. from property in typeof(T).GetProperties()
                from rule in property.GetCustomAttributes<ValidationAttribute>()
                where !rule.IsValid(property.GetValue(options))
                select DescribeFault($"{section.Path}:{property.Name}", rule),
                .. (options as IValidatableObject)?.Validate(new(options)).Select(fault => fault.ErrorMessage!) ?? [],
            ];
            return faults.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(faults);
        }
    }
}
