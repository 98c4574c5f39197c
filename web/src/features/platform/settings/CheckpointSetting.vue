<script setup lang="ts">
import { get } from '@/api/client'
import StateTag from '@/ui/StateTag.vue'
import PlainSetting from './PlainSetting.vue'

const path = '/api/settings/checkpoint'
</script>

<template>
  <PlainSetting v-slot="{ view }" name="checkpoint" title="存证检查点" purpose="在另一块磁盘上另存最新的检查点，以便发现数据被替换为旧版本的情况。" verb="选择存放处"
    :path="path" :fetch-view="() => get(path)" next="保存前先试写一次。">
    <p v-if="view.away"><StateTag word="目录不存在" tone="bad" /> {{ view.folder }}。请挂载其所在磁盘，或另选目录。</p>
    <p v-else-if="view.folder"><StateTag word="另存第二处" tone="good" /> {{ view.folder }}</p>
    <p v-else><StateTag word="只存一处" /> 仅保存在数据目录中。如服务器有第二块磁盘，建议另存。</p>
  </PlainSetting>
</template>
