<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { usePage } from '@/frame/usePage'
import RequestButton from '@/ui/RequestButton.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText } from '@/ui/format'
import RuleContent from './RuleContent.vue'
import { confirmWord, isSetting, ruleStates } from './rule'
import { hasEnglish } from './ruleContent'

const page = usePage(() => load.data.value?.rule.title)
const digest = page.param('digest')
const load = useLoad(() => get(`/api/rules/${digest}`))
useLive('rules', () => void load.reload())
// Chinese descriptions of a rule's origin. Older files state their origin in English, for programmers.
const origins = {
  text: '系统内置，照原文录入', secondHand: '系统内置，引自二手资料，待核对原文', memory: '系统内置，待核对原文',
  setting: '系统内置，为本项目的默认设定', ownSetting: '本单位设定',
}
const keepIfChinese = (text?: string | null) => (text && /[一-龥]/.test(text) && !hasEnglish(text) ? text : undefined)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="rule-file">
        <header class="card head page-head">
          <div>
            <h1>{{ data.rule.title }} <StateTag v-bind="ruleStates[data.rule.state]" /> <StateTag v-bind="words.Provenance[data.rule.provenance]" /></h1>
            <p class="hint">{{ data.rule.kindWord }} · {{ data.rule.document }} · {{ data.rule.clause }}</p>
          </div>
          <RequestButton v-if="data.rule.state === 'waiting'" :path="`/api/rules/${digest}/confirm`" :word="confirmWord([data.rule])" permission="confirmRules"
            :title="`确认规则：${data.rule.title}`" verb="确认" next="只需确认一次，系统将记入您的姓名和确认时间；确认后，方可签发依据该规则制作的文书。"
            :overrides="{ source: isSetting(data.rule) ? null : { kind: 'text' } }" :extra-body="isSetting(data.rule) ? { source: '本系统的设置，无原文' } : {}"
            @done="load.reload()" />
        </header>
        <el-alert v-if="data.changed" type="warning" :title="data.changed" :closable="false" show-icon />
        <section class="card">
          <el-descriptions :column="2" border size="small">
            <el-descriptions-item label="发布机关">{{ data.rule.issuer }}</el-descriptions-item>
            <el-descriptions-item label="施行">
              {{ dayText(data.rule.inForceFrom) }} 起{{ data.rule.inForceUntil ? `，至 ${dayText(data.rule.inForceUntil)}` : '' }}
            </el-descriptions-item>
            <el-descriptions-item label="确认">
              <template v-if="data.rule.confirmedBy">
                {{ data.rule.confirmedBy }}（{{ data.rule.confirmedPost }}），<DateTimeText :value="data.rule.confirmedAt" />
              </template>
              <template v-else>{{ data.rule.state === 'waiting' ? '尚未确认' : '无需确认' }}</template>
            </el-descriptions-item>
            <el-descriptions-item label="录入依据">
              {{ plainText((data.rule.path.startsWith('uploaded/') ? data.origin : keepIfChinese(data.origin)) ?? origins[data.rule.provenance]) }}
            </el-descriptions-item>
            <el-descriptions-item v-if="data.checked" label="后续核对" :span="2">{{ data.checked }}</el-descriptions-item>
            <el-descriptions-item v-if="keepIfChinese(data.note)" label="说明" :span="2">{{ data.note }}</el-descriptions-item>
            <el-descriptions-item label="核对所用原文">{{ data.rule.confirmedSource ? plainText(data.rule.confirmedSource) : '无' }}</el-descriptions-item>
            <el-descriptions-item label="核对结论">{{ data.rule.confirmedNote ? plainText(data.rule.confirmedNote) : '无' }}</el-descriptions-item>
            <el-descriptions-item label="文件摘要" :span="2"><span class="code">{{ data.rule.digest }}</span></el-descriptions-item>
          </el-descriptions>
        </section>
        <section class="card"><RuleContent :text="data.text" /></section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.rule-file { display: flex; flex-direction: column; gap: var(--gap-4); max-width: 1180px; }
h1 { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.code { word-break: break-all; }
</style>
