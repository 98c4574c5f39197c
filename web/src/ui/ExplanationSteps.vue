<script setup lang="ts">
import StateTag from './StateTag.vue'
import DateTimeText from './DateTimeText.vue'
import { trustWords, type Why } from './why'
import { dayText } from './format'

/** Rule, inputs and arithmetic of one result, line by line. */
defineProps<{ why: Why }>()
</script>

<template>
  <div class="why in-column">
    <p v-if="why.conclusion" class="conclusion">{{ why.conclusion }}</p>
    <section v-if="why.rules.length">
      <h3>规则</h3>
      <article v-for="(rule, index) in why.rules" :key="index" class="rule">
        <p><b>{{ rule.name }}</b><template v-if="rule.clause"> {{ rule.clause }}</template>
          <StateTag v-if="rule.setting" word="项目默认设定" />
          <StateTag v-else-if="rule.version?.startsWith('permit/')" word="按企业档案登记" />
          <StateTag v-else-if="rule.trust" :word="trustWords[rule.trust].word" :tone="rule.confirmedBy ? 'good' : trustWords[rule.trust].tone" /></p>
        <p v-if="rule.trust && rule.trust !== 'text'" class="hint">
          <template v-if="rule.confirmedBy">已由 {{ rule.confirmedBy }}
            确认<template v-if="rule.confirmedAt">（<DateTimeText :value="rule.confirmedAt" />）</template>。</template>
          <template v-else-if="rule.setting">此项为系统设定，无原文可供核对。</template>
          <template v-else>{{ trustWords[rule.trust].meaning }}</template>
        </p>
        <p class="hint">
          <template v-if="rule.issuer">{{ rule.issuer }}　</template>
          <template v-if="rule.version">版本 {{ rule.version }}　</template>
          <template v-if="rule.effectiveFrom">自 {{ dayText(rule.effectiveFrom) }} 起施行{{
            rule.effectiveUntil ? `，至 ${dayText(rule.effectiveUntil)}` : '' }}</template>
        </p>
        <p v-if="rule.source" class="hint">出处：{{ rule.source }}</p>
        <p v-if="rule.digest" class="code">规则校验值 {{ rule.digest }}</p>
      </article>
    </section>
    <section v-if="why.inputs.length">
      <h3>所用数据</h3>
      <table class="ruled">
        <tbody>
          <tr v-for="(input, index) in why.inputs" :key="index">
            <th scope="row">{{ input.label }}</th>
            <td class="number">{{ input.value || '无' }} {{ input.unit }}</td>
            <td class="hint">{{ input.note }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <section v-if="why.lines.length">
      <h3>逐步推算</h3>
      <ol class="lines">
        <li v-for="(line, index) in why.lines" :key="index">{{ line.text }}</li>
      </ol>
    </section>
    <section v-if="why.notes?.length"><h3>说明</h3><p v-for="(note, index) in why.notes" :key="index">{{ note }}</p></section>
    <p v-if="why.digest" class="code">结论校验值 {{ why.digest }}</p>
  </div>
</template>

<style scoped>
.conclusion { padding: var(--gap-3); border-left: 3px solid var(--accent); background: var(--accent-soft); font-size: 15px; }
h3 { margin-bottom: var(--gap-2); color: var(--ink-2); }
.rule .state-tag { margin-left: var(--gap-2); }
.rule b { margin-right: 4px; }
.rule + .rule { margin-top: var(--gap-3); }
th { color: var(--ink-2); }
.lines { margin: 0; padding-left: 1.6em; }
.lines li { padding: 4px 0; border-bottom: 1px solid var(--line); }
.code { word-break: break-all; }
</style>
