<script setup lang="ts">
import Icon from '../ui/Icon.vue'
import { notInForce, pathOf, type Handbook } from './handbook'

/** Lists the laws and standards stored on the phone, and says what is not included. */
defineProps<{ handbook: Handbook }>()
</script>

<template>
  <div class="pad">
    <h3>法律法规</h3>
    <div class="rows card">
      <RouterLink v-for="text in handbook.laws" :key="pathOf(text)" :to="pathOf(text)" class="row">
        <span class="grow">
          <b>{{ text.id }}</b>
          <span class="hint">{{ text.whole ? '全文' : '节选' }} {{ text.articles.length }} 条 <span class="bad">{{ notInForce(text) }}</span></span>
        </span>
        <Icon name="next" />
      </RouterLink>
    </div>
    <p class="note">地方性法规等其他法规由法制审核在电脑上的“法规全文”页导入，手机联网后自动收录。标准仅收录部分限值，不含正文。</p>
    <p class="hint">条例、办法与生态环境法典不一致的，以法典为准。</p>
    <h3>排放限值和入罪情形</h3>
    <div class="rows card">
      <RouterLink v-for="text in handbook.standards" :key="pathOf(text)" :to="pathOf(text)" class="row">
        <span class="grow"><b>{{ text.title }}</b><span class="hint">{{ text.document }}</span></span>
        <Icon name="next" />
      </RouterLink>
    </div>
  </div>
</template>
