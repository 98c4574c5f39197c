<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import { numberText } from '@/ui/format'
import type { FormValues } from '@/ui/formOptions'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/discussion'
const amount = { required: true, when: (filled: FormValues) => filled.from === 'amounts' }
</script>

<template>
  <PlainSetting v-slot="{ view }" name="discussion" title="集体讨论" purpose="除法定情形外，本局可规定其他案件须经负责人集体讨论。" verb="修改标准"
    :path="path" :fetch-view="() => get(path)" :overrides="{ from: { kind: 'radio' }, person: amount, organisation: amount }">
    <p>
      {{ words.DiscussionFrom[view.from].word }}<template v-if="view.from === 'amounts'">：个人 {{ numberText(view.person ?? 0) }} 元，法人和其他组织
        {{ numberText(view.organisation ?? 0) }} 元</template>
    </p>
    <p class="hint">法定：罚款和没收合计 {{ numberText(view.byLaw) }} 元以上，吊销许可证件、责令停产等，或案情复杂（生态环境行政处罚办法第五十二条）。</p>
  </PlainSetting>
</template>
