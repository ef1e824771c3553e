using Approvals.Domain.Requests;
using Approvals.Domain.Search;

namespace Approvals.Domain.Tests.Search;

public sealed class SearchWordsTests
{
    [Theory]
    [InlineData("Approve Production-Deployment #4711", "4711 approve deployment production-deployment")]
    [InlineData("caf\u00e9 Cafe\u0301", "cafe")]
    [InlineData("\u00c4RGER_\u0394elta", "arger_δelta δelta")]
    [InlineData("v1.2.3", "2.3 3 v1.2.3")]
    [InlineData("本語", "本語 語")]
    [InlineData("\u0141\u00f3d\u017a Stra\u00dfe", "lodz strasse")]
    [InlineData("\u05e9\u05b8\u05c1\u05dc\u05d5\u05b9\u05dd", "\u05e9\u05dc\u05d5\u05dd")]
    [InlineData("\u0645\u064f\u062d\u064e\u0645\u0651\u062f", "\u0645\u062d\u0645\u062f")]
    [InlineData("pay\u200bments", "payments")]
    [InlineData("\u0939\u093f\u0902\u0926\u0940", "\u0939\u093f\u0902\u0926\u0940")]
    [InlineData("O\u2019Brien \u2013 e\u2011mail", "brien e-mail mail o'brien")]
    [InlineData("  ...  ", "")]
    public void Words_are_normalized_and_begin_after_a_character_that_is_no_letter_or_digit(string text, string words) =>
        string.Join(' ', SearchWords.Of(text, null)).ShouldBe(words);

    /// <summary>Each range of marks that people omit, by its first and its last code point.</summary>
    [Theory]
    [InlineData(0x0300, 0x036f)]
    [InlineData(0x1ab0, 0x1aff)]
    [InlineData(0x1dc0, 0x1dff)]
    [InlineData(0xfe20, 0xfe2f)]
    [InlineData(0x0591, 0x05bd)]
    [InlineData(0x05bf, 0x05bf)]
    [InlineData(0x05c1, 0x05c2)]
    [InlineData(0x05c4, 0x05c5)]
    [InlineData(0x05c7, 0x05c7)]
    [InlineData(0x064b, 0x065f)]
    [InlineData(0x0670, 0x0670)]
    public void Accents_and_points_are_ignored_but_not_the_characters_next_to_them_in_unicode(int first, int last)
    {
        int[] codes = [first - 1, first, last, last + 1];
        codes.Select(code => string.Join(' ', SearchWords.Terms("a" + (char)code + "b")) == "ab").ShouldBe([false, true, true, false]);
    }

    /// <summary>Each range by its first letter or digit, and by a late one that normalization leaves as it is. Symbols begin no word in any script.</summary>
    [Theory]
    [InlineData("Thai and Lao", 0x0e01, 0x0edf)]
    [InlineData("Myanmar", 0x1000, 0x1099)]
    [InlineData("Khmer", 0x1780, 0x17f9)]
    [InlineData("ideographic marks and zero", 0x3005, 0x3007)]
    [InlineData("hiragana and katakana", 0x3041, 0x30fe)]
    [InlineData("phonetic katakana", 0x31f0, 0x31ff)]
    [InlineData("ideographs, extension A", 0x3400, 0x4dbf)]
    [InlineData("ideographs", 0x4e00, 0x9fff)]
    [InlineData("ideographs for compatibility", 0xfa0e, 0xfa29)]
    [InlineData("ideographs, other extensions", 0x20000, 0x323af)]
    public void Every_character_begins_a_word_in_scripts_without_spaces(string script, int first, int last)
    {
        foreach (var letter in new[] { first, last }.Select(char.ConvertFromUtf32))
            SearchWords.Of("a" + letter + "b", null).ShouldBe(["a" + letter + "b", "b", letter + "b"], script);
    }

    [Theory]
    [InlineData("Sinhala", 0x0dc6)]
    [InlineData("Tibetan", 0x0f00)]
    [InlineData("Georgian", 0x10d0)]
    [InlineData("Mongolian", 0x1820)]
    [InlineData("Bopomofo", 0x31bf)]
    [InlineData("Yi", 0xa000)]
    [InlineData("Hangul", 0xac00)]
    [InlineData("Deseret", 0x10428)]
    public void Only_the_first_character_begins_a_word_in_other_scripts(string script, int letter)
    {
        var word = "a" + char.ConvertFromUtf32(letter) + "b";
        SearchWords.Of(word, null).ShouldBe([word], script);
    }

    [Theory]
    [InlineData("Deploy, then (\"rollback\").", "deploy then rollback")]
    [InlineData("100% C++ C#", "100% c++ c#")]
    [InlineData("\u201edeploy\u201c \u00bbthen\u00ab \u2018rollback\u2019", "deploy then rollback")]
    [InlineData("-- ; %", "")]
    [InlineData("a a A", "a")]
    [InlineData("deploy \ufffe prod", "deploy prod")]
    public void Search_terms_do_not_include_punctuation_marks(string text, string terms) =>
        string.Join(' ', SearchWords.Terms(text)).ShouldBe(terms);

    [Fact]
    public void Words_of_title_and_description_are_unique()
    {
        SearchWords.Of("Deploy b a", "deploy A c").ShouldBe(["a", "b", "c", "deploy"]);
        SearchWords.Of("only", null).ShouldBe(["only"]);
        SearchWords.Of("deploy", "caf\u00e9 \ufffe now").ShouldBe(["cafe", "deploy", "now"], "the normalization of .NET throws for U+FFFE");
    }

    [Fact]
    public void Code_point_that_the_runtime_cannot_normalize_hides_no_word() => SearchWords.Of("Deploy", "caf\u00e9 \ufffe").ShouldContain("cafe");

    [Fact]
    public void Long_word_is_cut_but_not_within_a_character()
    {
        SearchWords.Of(new string('x', 100), null)[0].Length.ShouldBe(SearchWords.MaxLength);
        var cut = SearchWords.Of(new string('x', SearchWords.MaxLength - 1) + "\U00010428", null)[0];
        cut.ShouldBe(new string('x', SearchWords.MaxLength - 1));
    }

    [Theory]
    [InlineData("deploy Prod, deploy", "deploy prod")]
    [InlineData("payments-api", "payments-api")]
    [InlineData("一二三四五六七八", "一二三四五六七八")]
    [InlineData("一二三四五六七八九十百千", "一二三四五六七八 五六七八九十百千")]
    public void Word_that_is_longer_than_a_stored_one_is_searched_in_pieces_that_overlap(string text, string prefixes) =>
        string.Join(' ', SearchWords.Prefixes(text)).ShouldBe(prefixes);

    [Theory]
    [InlineData(null, null)]
    [InlineData("payments", null)]
    [InlineData("pay\u200bment", null)]
    [InlineData(" ", "Must not be blank.")]
    [InlineData("a\nb", "Must be a single line without control characters.")]
    [InlineData("payments!", "Must be at most 8 characters long.")]
    public void Searched_text_is_one_line_that_is_not_blank(string? text, string? error)
    {
        var errors = new ValidationErrors();
        TextRules.SearchText(errors, "q", text, 8);
        errors.ToErrors().Values.SelectMany(messages => messages).SingleOrDefault().ShouldBe(error);
    }

    [Fact]
    public void Words_of_the_title_come_first_when_there_are_too_many()
    {
        // Together with numbers of six digits, the title fills the space to the last character.
        var words = SearchWords.Of("to", string.Join(' ', Enumerable.Range(100_000, 40_000)));
        words.ShouldContain("to");
        words.Sum(word => word.Length).ShouldBe(SearchWords.MaxCharacters);
    }
}
