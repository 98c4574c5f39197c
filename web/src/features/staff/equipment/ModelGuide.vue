<script setup lang="ts">
import type { Schemas } from '@/api/served'
import { plainText } from '@/ui/format'
import GuideFiles from '../library/GuideFiles.vue'

/** The usage guide of a model, shown both in the office pages and on the page that a label opens. */
defineProps<{ guide: Schemas['ModelGuide'], /** Address under which its files are served. */ at: string }>()

/** Splits each line at its first colon into a topic and a description. */
const splitPairs = (text: string) => text.split('\n').map(line => plainText(line).trim()).filter(Boolean)
  .map(line => /^([^：:]{1,30})[：:](.+)$/.exec(line)?.slice(1) ?? ['', line])
</script>

<template>
  <div class="guide">
    <h3>技术参数</h3>
    <p v-if="guide.maker" class="pair"><span>生产厂家</span>{{ plainText(guide.maker) }}</p>
    <p v-for="([name, value], index) in splitPairs(guide.parameters)" :key="index" class="pair"><span v-if="name">{{ name }}</span>{{ value }}</p>
    <p v-if="!guide.parameters" class="hint">尚未录入。</p>
    <h3>操作视频</h3>
    <GuideFiles :files="guide.videos" :at="at" />
    <p v-if="!guide.videos.length" class="hint">尚未上传。</p>
    <h3>说明书</h3>
    <GuideFiles :files="guide.manuals" :at="at" />
    <p v-if="!guide.manuals.length" class="hint">尚未上传。</p>
    <h3>故障排除</h3>
    <p v-for="([sign, cure], index) in splitPairs(guide.troubleshooting)" :key="index" class="cure"><b v-if="sign">{{ sign }}</b>{{ cure }}</p>
    <p v-if="!guide.troubleshooting" class="hint">尚未录入。</p>
  </div>
</template>

<style scoped>
.guide { overflow-wrap: anywhere; }
h3 { margin: var(--gap-4) 0 4px; color: var(--accent); font-size: 1em; }
.pair, .cure { margin: 0; padding: 6px 0; border-bottom: 1px solid var(--line); }
.pair { display: flex; gap: var(--gap-3); }
.pair span { flex: none; width: 6em; color: var(--ink-2); }
.cure b { display: block; }
</style>
