<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { paperDate } from '@/ui/format'
import Screen from '../ui/Screen.vue'
import ArticleText from './ArticleText.vue'
import { handbook, notInForce, trustWords } from './handbook'
import NoHandbook from './NoHandbook.vue'
import { amendmentOf } from './search'

/** Shows one law or standard in full. `?at=` is the index of the article to scroll to. */
const { params, query } = useRoute()
const text = computed(() => [...handbook.value?.laws ?? [], ...handbook.value?.standards ?? []]
  .find(each => each.id === params.id && each.inForceFrom === params.from))
const previousPath = (history.state as { back?: string | null } | null)?.back
const body = ref<HTMLElement>()
// Scrolls to the article after the router has scrolled the page to the top.
watch(body, shown => requestAnimationFrame(() => shown?.querySelector('.asked')?.scrollIntoView()))
</script>

<template>
  <Screen :title="text?.id ?? '法规'" :back="previousPath?.startsWith('/law') ? previousPath : '/law'" white>
    <template #below><p v-if="text && notInForce(text)" class="note bad"><b>{{ notInForce(text) }}</b></p></template>
    <NoHandbook v-if="!handbook" />
    <div v-else-if="!text" class="pad"><p class="note">手机中未收录该文本，请返回重新查找。</p></div>
    <div v-else ref="body" class="pad">
      <h2>{{ text.title }}{{ text.whole ? '' : '（节选）' }}</h2>
      <p v-if="text.repealedBy && notInForce(text)" class="note">废止依据：{{ text.repealedBy }}。此前发生的行为仍可能适用。</p>
      <p v-for="notice in text.notices" :key="notice" class="note bad">{{ notice }}。</p>
      <p class="hint">{{ text.issuer }}，{{ text.document }}，{{ paperDate(text.inForceFrom) }}起施行</p>
      <p :class="text.trust === 'memory' ? 'near' : 'hint'">{{ trustWords[text.trust] }}。来源：{{ text.origin }}</p>
      <template v-for="(article, at) in text.articles" :key="at">
        <h3 v-if="article.heading && article.heading !== text.articles[at - 1]?.heading">{{ article.heading }}</h3>
        <article :class="{ asked: query.at === String(at) }">
          <b>{{ article.label }}</b>
          <p v-if="amendmentOf({ text, article })" class="bad"><b>该表已被修改单取代，现行限值见“{{ amendmentOf({ text, article })?.label }}”</b></p>
          <ArticleText :paragraphs="article.paragraphs" />
        </article>
      </template>
    </div>
  </Screen>
</template>

<style scoped>
h3 { padding-top: 12px; border-top: 1px solid var(--line); color: var(--accent); }
article { display: grid; gap: 4px; scroll-margin-top: 170px; }
.asked { margin: 0 -16px; padding: 8px 16px; background: var(--accent-soft); }
</style>
