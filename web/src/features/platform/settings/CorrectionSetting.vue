<script setup lang="ts">
import { get } from '@/api/client'
import { words } from '@/api/words'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/corrections'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="corrections" title="更正和撤回" purpose="他人已据此办理的事项，更正或撤回须由另一人批准。" verb="修改批准人"
    :path="path" :fetch-view="() => get(path)">
    <p>{{ words.CorrectionApprover[view.approver].word }}</p>
  </PlainSetting>
</template>
